#include "gui/learn/report/pdf_pages.h"

#include "gui/kit/widgets/text/markup.h"
#include "gui/learn/report/print_style.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QCoreApplication>
#include <QFontMetricsF>
#include <QPainter>
#include <QPdfWriter>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>
#include <QUrl>

namespace halab::app {

namespace {

constexpr qreal bodyPointSize = 10;
constexpr QMarginsF marginsMm{20, 18, 20, 20};

/// The style sheet for PDF reports. It uses only the CSS subset that QTextDocument supports.
constexpr char pdfStyleSheet[] = R"css(
h1 { font-size: 22pt; font-weight: 600; margin-top: 0; margin-bottom: 2px; }
h2 { font-size: 14pt; font-weight: 600; margin-top: 26px; margin-bottom: 4px; }
h3 { font-size: 9pt; font-weight: 600; color: #62676f; margin-top: 12px; margin-bottom: 2px; }
p { margin-top: 3px; margin-bottom: 3px; }
.muted, .time { color: #62676f; }
.caption { color: #62676f; font-size: 9pt; margin-top: 2px; margin-bottom: 10px; }
.result { font-size: 14pt; font-weight: 600; margin-top: 10px; margin-bottom: 8px; }
.passed { color: #1f7a4d; }
.deed { font-weight: 600; }
table { margin-bottom: 10px; }
th { color: #62676f; font-weight: 400; font-size: 9pt; text-align: left; }
)css";

/// Splits a QTextDocument into PDF pages and adds a footer to each.
class PdfPaginator {
    Q_DECLARE_TR_FUNCTIONS(PdfPages)

public:
    explicit PdfPaginator(QPdfWriter& writer)
        : m_writer(writer)
        , m_painter(&writer)
        , m_pageRect(0, 0, writer.width(), writer.height())
        , m_footerHeight(QFontMetricsF(footerFont(), &writer).height() * 2)
    {
        m_document.documentLayout()->setPaintDevice(&writer);
        m_document.setDefaultFont(printFont(bodyPointSize));
        m_document.setDocumentMargin(0);
        m_document.setDefaultStyleSheet(QString::fromLatin1(pdfStyleSheet));
    }

    QTextDocument& document() { return m_document; }
    /// Returns the content width in pixels at 96 dpi.
    qreal width() const { return m_pageRect.width() / scale(); }

    void write(const QString& title)
    {
        enableShapingWhereNeeded();
        m_document.setPageSize({m_pageRect.width(), pageHeight()});
        keepHeadingsWithText();
        const int count = m_document.pageCount();
        for (int page = 0; page < count; ++page) {
            if (page > 0)
                m_writer.newPage();
            const QRectF pageArea(0, page * pageHeight(), m_pageRect.width(), pageHeight());
            m_painter.save();
            m_painter.translate(0, -pageArea.top());
            m_painter.setClipRect(pageArea);
            QAbstractTextDocumentLayout::PaintContext context;
            context.clip = pageArea;
            context.palette.setColor(QPalette::Text, Qt::black);
            m_document.documentLayout()->draw(&m_painter, context);
            m_painter.restore();
            writeFooter(title, page + 1, count);
        }
    }

private:
    static QFont footerFont() { return printFont(8); }
    qreal scale() const { return m_writer.logicalDpiX() / 96.0; }
    qreal pageHeight() const { return m_pageRect.height() - m_footerHeight; }

    /// Enables text shaping for the paragraphs that need it. Also makes their alignment absolute, so that right-to-left
    /// text stays aligned with its column.
    void enableShapingWhereNeeded()
    {
        for (auto block = m_document.begin(); block.isValid(); block = block.next()) {
            if (!needsShaping(block.text()))
                continue;
            QTextCursor cursor(block);
            auto format = block.blockFormat();
            format.setAlignment(format.alignment() | Qt::AlignAbsolute);
            cursor.setBlockFormat(format);
            QTextCharFormat charFormat;
            charFormat.setFontStyleStrategy(QFont::PreferDefault);
            cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
            cursor.mergeCharFormat(charFormat);
        }
    }

    /// Moves headings near the bottom of a page to the next page.
    void keepHeadingsWithText()
    {
        constexpr qreal pageFractionMax = 0.84;
        for (auto block = m_document.begin(); block.isValid(); block = block.next()) {
            if (block.blockFormat().headingLevel() == 0)
                continue;
            const qreal top = m_document.documentLayout()->blockBoundingRect(block).top();
            const qreal pageFraction = top / pageHeight() - int(top / pageHeight());
            if (pageFraction < pageFractionMax)
                continue;
            QTextCursor cursor(block);
            auto format = block.blockFormat();
            format.setPageBreakPolicy(QTextFormat::PageBreak_AlwaysBefore);
            cursor.setBlockFormat(format);
            // forces a relayout, or content after a table is misplaced or lost
            m_document.setPageSize(m_document.pageSize());
        }
    }

    void writeFooter(const QString& title, int page, int count)
    {
        auto font = footerFont();
        if (needsShaping(title))
            font.setStyleStrategy(QFont::PreferDefault);
        m_painter.setFont(font);
        m_painter.setPen(QColor(0x62, 0x67, 0x6f));
        const QFontMetricsF metrics(font, &m_writer);
        const QRectF line(0, m_pageRect.height() - metrics.height(), m_pageRect.width(), metrics.height());
        const auto number = tr("%1 of %2").arg(page).arg(count);
        const auto titleWidth = line.width() - metrics.horizontalAdvance(number) * 2;
        m_painter.drawText(line, Qt::AlignLeft | Qt::AlignAbsolute | Qt::AlignVCenter,
            metrics.elidedText(title, Qt::ElideRight, titleWidth));
        m_painter.drawText(line, Qt::AlignRight | Qt::AlignVCenter, number);
    }

    QPdfWriter& m_writer;
    QPainter m_painter;
    QTextDocument m_document;
    QRectF m_pageRect;
    qreal m_footerHeight;
};

} // namespace

QByteArray renderPdf(const QString& title, const PdfHtmlBuilder& buildHtml)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    configurePdfWriter(writer, title);
    writer.setPageMargins(marginsMm, QPageLayout::Millimeter);
    {
        PdfPaginator pages(writer); // destroying its painter completes the PDF
        setTrustedHtml(pages.document(), buildHtml(pages.document(), int(pages.width())));
        pages.write(title);
    }
    return bytes;
}

QByteArray renderPdf(const lab::RecordingSummary& report, const std::vector<ReportPicture>& pictures)
{
    return renderPdf(reportTitle(report), [&](QTextDocument& document, int width) {
        for (const auto& picture : pictures)
            document.addResource(QTextDocument::ImageResource, QUrl(picture.name), picture.light);
        const auto imageTag = [width](const ReportPicture& picture) {
            return QStringLiteral("<p><img src=\"%1\" width=\"%2\" height=\"%3\"></p>\n")
                .arg(picture.name)
                .arg(width)
                .arg(width * picture.size.height() / picture.size.width());
        };
        return reportBodyHtml(report, pictures, imageTag);
    });
}

} // namespace halab::app
