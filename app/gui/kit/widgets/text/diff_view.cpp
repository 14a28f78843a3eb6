#include "gui/kit/widgets/text/diff_view.h"

#include "base/text_file.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QCoreApplication>
#include <QPlainTextEdit>
#include <QTextBlock>

namespace halab::app {

QPlainTextEdit* makeDiffView(const std::string& diff, QWidget* parent)
{
    auto* view = new QPlainTextEdit(parent);
    view->setObjectName(QStringLiteral("patchText"));
    view->setAccessibleName(QCoreApplication::translate("DiffView", "Changed lines"));
    view->setReadOnly(true);
    view->setTabChangesFocus(true);
    view->setLineWrapMode(QPlainTextEdit::NoWrap);
    view->setFont(Theme::mono());
    view->setPlainText(sanitizeText(decodeTextFile(diff)));
    const auto& theme = Theme::instance();
    for (auto block = view->document()->begin(); block.isValid(); block = block.next()) {
        const QString line = block.text();
        if (line.startsWith(u"+++") || line.startsWith(u"---") || (!line.startsWith(u'+') && !line.startsWith(u'-')))
            continue;
        QTextBlockFormat format;
        format.setBackground(theme.soft(line.startsWith(u'+') ? theme.colors().ok : theme.colors().alert));
        QTextCursor(block).setBlockFormat(format);
    }
    return view;
}

} // namespace halab::app
