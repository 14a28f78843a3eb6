#include "gui/learn/report/pdf_bookmarks.h"

#include <QRegularExpression>
#include <QStringEncoder>
#include <QStringList>

#include <algorithm>

namespace halab::app {

namespace {

QString capturePdfValue(const QString& text, const char* pattern)
{
    return QRegularExpression(QLatin1String(pattern)).match(text).captured(1);
}

/// Returns the entries of the first dictionary in `text`, which must end with that dictionary's object.
QString pdfDictionaryEntries(const QString& text) { return capturePdfValue(text, "(?s)<<(.*)>>"); }

QString pdfReference(qsizetype object) { return QStringLiteral("%1 0 R").arg(object); }

QString pdfTextString(const QString& text)
{
    QStringEncoder encoder(QStringEncoder::Utf16BE);
    const QByteArray bytes = encoder.encode(text);
    return QStringLiteral("<feff%1>").arg(QString::fromLatin1(bytes.toHex()));
}

} // namespace

QByteArray addPdfBookmarks(QByteArray pdf, const QList<PdfBookmark>& bookmarks)
{
    constexpr int tableHeaderLines = 2, offsetDigits = 10;
    const auto trailer = QString::fromLatin1(pdf.mid(pdf.lastIndexOf("trailer")));
    const auto tableOffset = capturePdfValue(trailer, R"(startxref\s+(\d+))").toInt();
    const auto table = pdf.mid(tableOffset).split('\n');
    const auto readDictionary = [&](int object) {
        const auto offset = table.value(tableHeaderLines + object).left(offsetDigits).toInt();
        return pdfDictionaryEntries(QString::fromLatin1(pdf.mid(offset, pdf.indexOf("endobj", offset) - offset)));
    };
    const int root = capturePdfValue(trailer, R"(/Root (\d+))").toInt();
    const auto catalog = readDictionary(root);
    const auto pageTree = readDictionary(capturePdfValue(catalog, R"(/Pages (\d+))").toInt());
    const auto pages = capturePdfValue(pageTree, R"(/Kids\s*\[([^\]]*)\])")
                           .simplified()
                           .split(QStringLiteral(" 0 R"), Qt::SkipEmptyParts);
    const qsizetype outline = capturePdfValue(trailer, R"(/Size (\d+))").toInt(), last = outline + bookmarks.size();
    if (bookmarks.isEmpty() || outline == 0 || std::ranges::max(bookmarks, {}, &PdfBookmark::page).page >= pages.size())
        return pdf;

    QString update = QStringLiteral("xref\n0 1\n0000000000 65535 f \n");
    const auto writeDictionary = [&](qsizetype object, const QString& entries) {
        update += QStringLiteral("%1 1\n%2 00000 n \n").arg(object).arg(pdf.size(), offsetDigits, 10, QChar(u'0'));
        pdf += QStringLiteral("%1 0 obj\n<<%2>>\nendobj\n").arg(object).arg(entries).toLatin1();
    };
    writeDictionary(root, catalog + QStringLiteral("/PageMode /UseOutlines /Outlines ") + pdfReference(outline));
    writeDictionary(outline,
        QStringLiteral("/Type /Outlines /First %1 /Last %2 /Count %3")
            .arg(pdfReference(outline + 1), pdfReference(last))
            .arg(bookmarks.size()));
    for (auto object = outline + 1; object <= last; ++object) {
        const auto& [title, page] = bookmarks[object - outline - 1];
        auto entries = QStringLiteral("/Title %1 /Parent %2 /Dest [%3 /Fit]")
                           .arg(pdfTextString(title), pdfReference(outline), pdfReference(pages[page].toInt()));
        if (object > outline + 1)
            entries += QStringLiteral(" /Prev ") + pdfReference(object - 1);
        if (object < last)
            entries += QStringLiteral(" /Next ") + pdfReference(object + 1);
        writeDictionary(object, entries);
    }
    const auto entries = pdfDictionaryEntries(trailer).replace(
        QStringLiteral("/Size %1").arg(outline), QStringLiteral("/Size %1 /Prev %2").arg(last + 1).arg(tableOffset));
    update += QStringLiteral("trailer\n<<%1>>\nstartxref\n%2\n%%EOF\n").arg(entries, QString::number(pdf.size()));
    return pdf.append(update.toLatin1());
}

} // namespace halab::app
