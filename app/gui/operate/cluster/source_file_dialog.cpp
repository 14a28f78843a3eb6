#include "gui/operate/cluster/source_file_dialog.h"

#include "gui/inspector/configuration/pasted_text.h"
#include "gui/inspector/configuration/yaml_highlighter.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QDialogButtonBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextBlock>
#include <QVBoxLayout>

#include <limits>

namespace halab::app {

SourceFileDialog::SourceFileDialog(
    const SourceLocation& location, const std::string& text, const QString& message, QWidget* parent)
    : QDialog(parent)
{
    constexpr QSize sizeInFontUnits(56, 40);
    setObjectName(QStringLiteral("fileDialog"));
    setWindowTitle(sanitizeLine(location.file));
    resize(sizeInFontUnits * Theme::letter());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(20, 18, 20, 16);
    column->setSpacing(10);
    auto* title = makePlainLabel(locationText(location), "", this);
    title->setFont(Theme::font(1.1, QFont::DemiBold));
    auto* messageLabel = makePlainLabel(message, "", this);
    const int textWidth = width() - 2 * 20;
    for (auto* label : {title, messageLabel}) // otherwise their initial height is computed for a narrow width
        label->resize(textWidth, label->heightForWidth(textWidth));
    auto* editor = new QPlainTextEdit(this);
    editor->setObjectName(QStringLiteral("fileText"));
    editor->setProperty("kind", "field");
    editor->setReadOnly(true);
    editor->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    editor->setLineWrapMode(QPlainTextEdit::NoWrap);
    editor->setFont(Theme::mono());
    editor->setAccessibleName(sanitizeLine(location.file));
    editor->setPlainText(sanitizeText(text));
    new YamlHighlighter(editor->document());
    const QTextCursor line(editor->document()->findBlockByNumber(std::max(0, location.line - 1)));
    editor->setTextCursor(line);
    QTextEdit::ExtraSelection highlight;
    highlight.cursor = line;
    highlight.format.setBackground(Theme::instance().colors().accentSoft);
    highlight.format.setProperty(QTextFormat::FullWidthSelection, true);
    if (location.line > 0)
        editor->setExtraSelections({highlight});
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    column->addWidget(title);
    column->addWidget(messageLabel);
    column->addWidget(editor, 1);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    editor->setFocus();
    QMetaObject::invokeMethod(
        editor, [editor] { editor->centerCursor(); }, Qt::QueuedConnection);
}

QString sourceExcerpt(const OwnFiles& files, const SourceLocation& location)
{
    const auto text = files.texts().find(location.file);
    if (location.line <= 0 || text == files.texts().end())
        return {};
    const auto lines = QString::fromStdString(text->second).split(u'\n');
    QStringList excerpt;
    int indent = std::numeric_limits<int>::max();
    for (int line = std::max(1, location.line - 1); line <= location.line && line <= lines.size(); ++line) {
        const auto& text = lines[line - 1];
        if (text.trimmed().isEmpty())
            continue;
        indent = std::min(indent, countLeadingSpaces(text));
        excerpt << QString::number(line) + u'\n' + text;
    }
    for (auto& line : excerpt)
        line = line.section(u'\n', 0, 0) + QStringLiteral("  ") + sanitizeLine(line.section(u'\n', 1).mid(indent));
    return excerpt.join(u'\n');
}

} // namespace halab::app
