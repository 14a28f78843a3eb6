#include "gui/operate/cluster/file_dialog.h"

#include "gui/inspector/configuration/yaml_highlighter.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QDialogButtonBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextBlock>
#include <QVBoxLayout>

namespace halab::app {

FileDialog::FileDialog(const deploy::Place& place, const std::string& text, const QString& about, QWidget* parent)
    : QDialog(parent)
{
    constexpr QSize letters(56, 40);
    setObjectName(QStringLiteral("fileDialog"));
    setWindowTitle(shownLine(place.file));
    resize(letters * Theme::letter());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(20, 18, 20, 16);
    column->setSpacing(10);
    auto* title = new WrapLabel(this);
    title->setText(placeText(place));
    title->setFont(Theme::font(1.1, QFont::DemiBold));
    auto* said = new WrapLabel(this);
    said->setText(about);
    const int textWidth = width() - 2 * 20;
    for (auto* label : {title, said}) // otherwise their initial height is computed for a narrow width
        label->resize(textWidth, label->heightForWidth(textWidth));
    auto* file = new QPlainTextEdit(this);
    file->setObjectName(QStringLiteral("fileText"));
    file->setProperty("kind", "field");
    file->setReadOnly(true);
    file->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    file->setLineWrapMode(QPlainTextEdit::NoWrap);
    file->setFont(Theme::mono());
    file->setAccessibleName(shownLine(place.file));
    file->setPlainText(shownText(text));
    new YamlHighlighter(file->document());
    const QTextCursor line(file->document()->findBlockByNumber(std::max(0, place.line - 1)));
    file->setTextCursor(line);
    QTextEdit::ExtraSelection mark;
    mark.cursor = line;
    mark.format.setBackground(Theme::instance().colors().accentSoft);
    mark.format.setProperty(QTextFormat::FullWidthSelection, true);
    if (place.line > 0)
        file->setExtraSelections({mark});
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    column->addWidget(title);
    column->addWidget(said);
    column->addWidget(file, 1);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    file->setFocus();
    QMetaObject::invokeMethod(
        file, [file] { file->centerCursor(); }, Qt::QueuedConnection);
}

QString excerptOf(const OwnFiles& files, const deploy::Place& place)
{
    const auto text = files.texts().find(place.file);
    if (place.line <= 0 || text == files.texts().end())
        return {};
    const auto lines = QString::fromStdString(text->second).split(u'\n');
    const auto indentOf = [](const QString& line) {
        qsizetype blanks = 0;
        while (blanks < line.size() && line[blanks] == u' ')
            ++blanks;
        return blanks;
    };
    QStringList shown;
    qsizetype indent = -1;
    for (int line = std::max(1, place.line - 1); line <= place.line && line <= lines.size(); ++line) {
        const auto& text = lines[line - 1];
        if (text.trimmed().isEmpty())
            continue;
        indent = indent < 0 ? indentOf(text) : std::min(indent, indentOf(text));
        shown << QString::number(line) + u'\n' + text;
    }
    for (auto& line : shown)
        line = line.section(u'\n', 0, 0) + QStringLiteral("  ") + shownLine(line.section(u'\n', 1).mid(indent));
    return shown.join(u'\n');
}

} // namespace halab::app
