#include "gui/kit/widgets/text/markup.h"

#include "base/text.h"
#include "exercise/code_blocks.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollArea>
#include <QTextBlock>
#include <QTextDocument>
#include <QTextList>
#include <QVBoxLayout>

namespace halab::app {

namespace {

QString fragmentToHtml(const QTextCharFormat& format, const QString& text)
{
    if (format.isImageFormat())
        return QStringLiteral("[%1]").arg(sanitizeText(format.toImageFormat().name()).toHtmlEscaped());
    QString html = keepUnitsWithNumbers(sanitizeText(text))
                       .toHtmlEscaped()
                       .replace(QChar(QChar::LineSeparator), QStringLiteral("<br>"));
    if (format.fontFixedPitch())
        html = QStringLiteral("<code>%1</code>").arg(html);
    if (format.fontWeight() > QFont::Normal)
        html = QStringLiteral("<b>%1</b>").arg(html);
    if (format.fontItalic())
        html = QStringLiteral("<i>%1</i>").arg(html);
    const auto url = format.anchorHref();
    if (format.isAnchor() && !url.isEmpty() && url != text)
        html += QStringLiteral(" (%1)").arg(sanitizeText(url).toHtmlEscaped());
    return html;
}

/// Returns the bullet or number of a list item. QTextList::itemText() only works for numbered lists; for a bullet it
/// returns a full stop.
QString listItemMarker(const QTextList& list, const QTextBlock& item)
{
    return list.format().style() >= QTextListFormat::ListSquare ? QStringLiteral("•")
                                                                : list.itemText(item).toHtmlEscaped();
}

/// The character that stands in for a code block while Qt parses the surrounding Markdown. Qt would otherwise restart
/// list numbering after the block.
constexpr QChar codeBlockPlaceholder(0xE000);

QString paragraphHtml(const QString& line, bool isFirst)
{
    constexpr int gap = 6;
    return QStringLiteral("<p style=\"margin:%1px 0 0 0\">%2</p>").arg(isFirst ? 0 : gap).arg(line);
}

/// Converts the document to HTML, replacing each codeBlockPlaceholder with the next of `codeBlocks`.
QString documentToHtml(const QTextDocument& document, QStringList codeBlocks)
{
    QString html;
    for (auto block = document.begin(); block.isValid(); block = block.next()) {
        QString line;
        for (auto it = block.begin(); !it.atEnd(); ++it)
            line += fragmentToHtml(it.fragment().charFormat(), it.fragment().text());
        if (auto* list = block.textList())
            line = listItemMarker(*list, block) + QStringLiteral("&nbsp;") + line;
        const auto parts = line.split(codeBlockPlaceholder);
        for (qsizetype i = 0; i < parts.size(); ++i) {
            if (i > 0 && !codeBlocks.isEmpty())
                html += QStringLiteral("<pre><code>%1</code></pre>").arg(codeBlocks.takeFirst().toHtmlEscaped());
            if (parts.size() == 1 || !parts[i].trimmed().isEmpty())
                html += paragraphHtml(parts[i], html.isEmpty());
        }
    }
    return html;
}

/// Wraps each <pre> block in a shaded box, at the editor's font size, and shades inline code. The grey is translucent
/// so that it suits every theme.
QString shadeCode(QString html)
{
    const auto mono = Theme::mono();
    const auto openingTags =
        QStringLiteral("<table width=\"100%\" cellspacing=\"0\" cellpadding=\"6\" bgcolor=\"#22808080\" "
                       "style=\"margin-top:6px\"><tr><td><pre style=\"margin:0; white-space:pre-wrap; "
                       "font-size:") +
        QString::number(mono.pointSizeF()) + QStringLiteral("pt\">");
    static const QRegularExpression inlineCode(QStringLiteral("(?<!<pre>)<code>"));
    html.replace(inlineCode, QStringLiteral("<code style=\"background-color:#30808080\">"));
    return html.replace(QStringLiteral("<pre>"), openingTags)
        .replace(QStringLiteral("</pre>"), QStringLiteral("</pre></td></tr></table>"));
}

} // namespace

QString labTextAsHtml(std::string_view markdown)
{
    QString prose;
    QStringList blocks;
    std::size_t offset = 0;
    for (const auto& block : lab::findCodeBlocks(markdown)) {
        const auto before = markdown.substr(offset, block.begin - offset);
        prose += sanitizeText(before.substr(0, before.find_last_not_of(asciiSpace) + 1)) + u' ' + codeBlockPlaceholder;
        blocks << sanitizeText(joined(block.lines, "\n"));
        offset = block.end;
    }
    QTextDocument document;
    document.setMarkdown(prose + sanitizeText(markdown.substr(offset)),
        QTextDocument::MarkdownFeatures(QTextDocument::MarkdownDialectGitHub) | QTextDocument::MarkdownNoHTML);
    return documentToHtml(document, blocks);
}

/// Renders a lab's Markdown in `label`. Long code wraps instead of being clipped, because the student may have to type
/// it.
void showLabText(QLabel* label, std::string_view markdown, int lineHeight, int codeCharsPerLine)
{
    static const QRegularExpression code(QStringLiteral("(?<=<code>)[^<]+(?=</code>)"));
    auto html = labTextAsHtml(markdown);
    if (html.contains(u'_')) // the underscore of the code font lies below a line of normal height
        lineHeight = std::max(lineHeight, 110);
    if (lineHeight != 100)
        html.replace(QStringLiteral("<p style=\""), QStringLiteral("<p style=\"line-height:%1%; ").arg(lineHeight));
    const auto wrappedHtml = replaceMatches(html, code,
        [codeCharsPerLine](const QString& snippet) { return addCodeBreakHints(snippet, codeCharsPerLine); });
    label->setTextFormat(Qt::RichText);
    label->setText(shadeCode(wrappedHtml));
}

QString plainLabText(std::string_view markdown)
{
    QTextDocument document;
    document.setMarkdown(QString::fromUtf8(markdown.data(), qsizetype(markdown.size())),
        QTextDocument::MarkdownFeatures(QTextDocument::MarkdownDialectCommonMark) | QTextDocument::MarkdownNoHTML);
    return sanitizeText(document.toPlainText());
}

void setTrustedHtml(QTextDocument& document, const QString& html) { document.setHtml(html); }

void showTrustedHtmlDialog(QWidget* parent, const QString& title, const QString& html)
{
    auto* dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    auto* column = new QVBoxLayout(dialog);
    auto* area = new QScrollArea(dialog);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    auto* label = new QLabel(area);
    label->setTextFormat(Qt::RichText);
    label->setText(html);
    label->setMargin(8);
    area->setWidget(label);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok, dialog);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    column->addWidget(area, 1);
    column->addWidget(buttons);
    // Size the dialog to its text, but keep it within the screen.
    const auto maxSize = dialog->screen()->availableSize() * 0.9;
    dialog->resize((label->sizeHint() + QSize(60, buttons->sizeHint().height() + 60)).boundedTo(maxSize));
    buttons->button(QDialogButtonBox::Ok)->setFocus();
    dialog->open();
}

} // namespace halab::app
