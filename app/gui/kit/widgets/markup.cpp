#include "gui/kit/widgets/markup.h"

#include "base/text.h"
#include "exercise/code_blocks.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"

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

QString pieceOf(const QTextCharFormat& format, const QString& text)
{
    if (format.isImageFormat())
        return QStringLiteral("[%1]").arg(shownText(format.toImageFormat().name()).toHtmlEscaped());
    QString piece =
        withUnits(shownText(text)).toHtmlEscaped().replace(QChar(QChar::LineSeparator), QStringLiteral("<br>"));
    if (format.fontFixedPitch())
        piece = QStringLiteral("<code>%1</code>").arg(piece);
    if (format.fontWeight() > QFont::Normal)
        piece = QStringLiteral("<b>%1</b>").arg(piece);
    if (format.fontItalic())
        piece = QStringLiteral("<i>%1</i>").arg(piece);
    const auto address = format.anchorHref();
    if (format.isAnchor() && !address.isEmpty() && address != text)
        piece += QStringLiteral(" (%1)").arg(shownText(address).toHtmlEscaped());
    return piece;
}

/// Qt has a text for numbers alone: what it draws as a disc is a full stop there.
QString markOf(const QTextList& list, const QTextBlock& item)
{
    return list.format().style() >= QTextListFormat::ListSquare ? QStringLiteral("•")
                                                                : list.itemText(item).toHtmlEscaped();
}

/// Stands for a block of code while Qt reads the words around it. Qt would number a list from 1 again after a block.
constexpr QChar blockMark(0xE000);

QString paragraph(const QString& line, bool isFirst)
{
    constexpr int gap = 6;
    return QStringLiteral("<p style=\"margin:%1px 0 0 0\">%2</p>").arg(isFirst ? 0 : gap).arg(line);
}

/// `blocks` take the places of their marks.
QString htmlOf(const QTextDocument& document, QStringList blocks)
{
    QString html;
    for (auto block = document.begin(); block.isValid(); block = block.next()) {
        QString line;
        for (auto piece = block.begin(); !piece.atEnd(); ++piece)
            line += pieceOf(piece.fragment().charFormat(), piece.fragment().text());
        if (auto* list = block.textList())
            line = markOf(*list, block) + QStringLiteral("&nbsp;") + line;
        const auto parts = line.split(blockMark);
        for (qsizetype i = 0; i < parts.size(); ++i) {
            if (i > 0 && !blocks.isEmpty())
                html += QStringLiteral("<pre><code>%1</code></pre>").arg(blocks.takeFirst().toHtmlEscaped());
            if (parts.size() == 1 || !parts[i].trimmed().isEmpty())
                html += paragraph(parts[i], html.isEmpty());
        }
    }
    return html;
}

/// In a box and in the letters of the editor. The grey is transparent, and so it fits all themes.
QString withBoxes(QString html)
{
    const auto mono = Theme::mono();
    const auto begin = QStringLiteral("<table width=\"100%\" cellspacing=\"0\" cellpadding=\"6\" bgcolor=\"#22808080\" "
                                      "style=\"margin-top:6px\"><tr><td><pre style=\"margin:0; white-space:pre-wrap; "
                                      "font-size:") +
        QString::number(mono.pointSizeF()) + QStringLiteral("pt\">");
    return html.replace(QStringLiteral("<pre>"), begin)
        .replace(QStringLiteral("</pre>"), QStringLiteral("</pre></td></tr></table>"));
}

} // namespace

QString labTextAsHtml(std::string_view markdown)
{
    QString words;
    QStringList blocks;
    std::size_t at = 0;
    for (const auto& block : lab::codeBlocksIn(markdown)) {
        const auto before = markdown.substr(at, block.begin - at);
        words += shownText(before.substr(0, before.find_last_not_of(asciiSpace) + 1)) + u' ' + blockMark;
        blocks << shownText(joined(block.lines, "\n"));
        at = block.end;
    }
    QTextDocument document;
    document.setMarkdown(words + shownText(markdown.substr(at)),
        QTextDocument::MarkdownFeatures(QTextDocument::MarkdownDialectGitHub) | QTextDocument::MarkdownNoHTML);
    return htmlOf(document, blocks);
}

/// Code that is longer than a line breaks, because it may have to be typed.
void showLabText(QLabel* label, std::string_view markdown, int lineHeight, int codeLetters)
{
    static const QRegularExpression code(QStringLiteral("(?<=<code>)[^<]+(?=</code>)"));
    auto html = labTextAsHtml(markdown);
    if (lineHeight != 100)
        html.replace(QStringLiteral("<p style=\""), QStringLiteral("<p style=\"line-height:%1%; ").arg(lineHeight));
    const auto shown =
        withEachMatch(html, code, [codeLetters](const QString& one) { return withWholeNames(one, codeLetters); });
    label->setTextFormat(Qt::RichText);
    label->setText(withBoxes(shown));
}

QString plainLabText(std::string_view markdown)
{
    QTextDocument document;
    document.setMarkdown(QString::fromUtf8(markdown.data(), qsizetype(markdown.size())),
        QTextDocument::MarkdownFeatures(QTextDocument::MarkdownDialectCommonMark) | QTextDocument::MarkdownNoHTML);
    return shownText(document.toPlainText());
}

void setOwnPage(QTextDocument& document, const QString& html) { document.setHtml(html); }

void showOwnPage(QWidget* parent, const QString& title, const QString& html)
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
    // As large as its text, and never larger than the screen.
    const auto room = dialog->screen()->availableSize() * 0.9;
    dialog->resize((label->sizeHint() + QSize(60, buttons->sizeHint().height() + 60)).boundedTo(room));
    buttons->button(QDialogButtonBox::Ok)->setFocus();
    dialog->open();
}

} // namespace halab::app
