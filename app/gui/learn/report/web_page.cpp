#include "gui/learn/report/web_page.h"

#include <QBuffer>

namespace halab::app {

namespace {

constexpr char webStyleSheet[] = R"css(
:root { color-scheme: light dark; --ground: #fbfaf7; --card: #ffffff; --text: #23262b; --muted: #62676f; --line: #dedcd5;
  --good: #1f7a4d; --accent: #2b5fa8; }
@media (prefers-color-scheme: dark) {
  :root { --ground: #16181c; --card: #1e2126; --text: #e4e5e8; --muted: #a0a5ae; --line: #343840; --good: #6cc795;
    --accent: #8fb8f0; }
}
body { margin: 0; background: var(--ground); color: var(--text); font: 16px/1.5 system-ui, sans-serif; }
main { max-width: 800px; margin: 0 auto; padding: 40px 20px 60px; }
h1 { font-size: 30px; line-height: 1.2; margin: 0 0 4px; }
h2 { font-size: 21px; margin: 44px 0 8px; padding-top: 20px; border-top: 1px solid var(--line); }
h3 { font-size: 13px; font-weight: 600; color: var(--muted); margin: 22px 0 4px; }
p { margin: 6px 0; }
.muted, .time, .caption { color: var(--muted); }
.result { font-size: 20px; font-weight: 600; margin: 18px 0 12px; }
.passed, .result.passed { color: var(--good); }
table { border-collapse: collapse; width: 100%; }
td, th { text-align: left; vertical-align: top; padding: 6px 12px 6px 0; border-bottom: 1px solid var(--line); overflow-wrap: anywhere; }
th { font-size: 13px; color: var(--muted); font-weight: 500; }
td.time, td.number, td.mark { width: 1%; white-space: nowrap; font-variant-numeric: tabular-nums; }
td.right { text-align: right; white-space: nowrap; width: 1%; font-variant-numeric: tabular-nums; }
td:last-child { padding-right: 0; }
td.deed { font-weight: 600; }
img { display: block; width: 100%; height: auto; margin: 18px 0 0; border: 1px solid var(--line); border-radius: 10px; }
.caption { font-size: 14px; margin: 6px 0 18px; }
code { font-family: ui-monospace, monospace; font-size: 0.92em; }
pre { margin: 6px 0; padding: 8px 12px; border: 1px solid var(--line); border-radius: 6px; overflow-x: auto; }
footer { margin-top: 48px; color: var(--muted); font-size: 14px; }
@media print {
  :root { --ground: #fff; --text: #000; --muted: #555; --line: #ccc; --good: #1f7a4d; }
  main { max-width: none; padding: 0; }
  body { font-size: 10.5pt; }
  h2, h3 { break-after: avoid; }
  tr, img { break-inside: avoid; }
}
)css";

QString pngDataUrl(const QImage& image)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    image.save(&buffer, "PNG");
    return QStringLiteral("data:image/png;base64,") + QString::fromLatin1(bytes.toBase64());
}

/// Returns a <picture> element. The dark image is only used on screen, never in print.
QString webPictureTag(const ReportPicture& picture)
{
    const auto dark = picture.dark.isNull()
        ? QString()
        : QStringLiteral("<source media=\"screen and (prefers-color-scheme: dark)\" srcset=\"%1\">")
              .arg(pngDataUrl(picture.dark));
    // Use a single arg() call, because a caption may itself contain "%4".
    return QStringLiteral("<picture>%1<img alt=\"%2\" width=\"%3\" height=\"%4\" src=\"%5\"></picture>\n")
        .arg(dark, picture.caption.toHtmlEscaped(), QString::number(picture.size.width()),
            QString::number(picture.size.height()), pngDataUrl(picture.light));
}

} // namespace

QByteArray renderReportWebPage(const lab::RecordingSummary& report, const std::vector<ReportPicture>& pictures)
{
    const auto page = QStringLiteral("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                                     "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
                                     // Block scripts and external resources, whatever the texts contain.
                                     "<meta http-equiv=\"Content-Security-Policy\" "
                                     "content=\"default-src 'none'; img-src data:; style-src 'unsafe-inline'\">\n"
                                     "<title>") +
        reportTitle(report).toHtmlEscaped() + QStringLiteral("</title>\n<style>") + QString::fromLatin1(webStyleSheet) +
        QStringLiteral("</style>\n</head>\n<body>\n<main>\n") + reportBodyHtml(report, pictures, webPictureTag) +
        QStringLiteral("<footer>HA Lab %1</footer>\n</main>\n</body>\n</html>\n").arg(QStringLiteral(HALAB_VERSION));
    return page.toUtf8();
}

} // namespace halab::app
