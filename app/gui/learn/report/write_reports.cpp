#include "gui/learn/report/write_reports.h"

#include "cli/lab_play.h"
#include "cli/report_options.h"
#include "common/language.h"
#include "common/recording_file.h"
#include "common/report_file.h"
#include "common/terminal.h"
#include "gui/kit/platform/running.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/report/paper.h"
#include "gui/learn/report/pdf_pages.h"
#include "gui/learn/report/web_page.h"
#include "host/world.h"
#include "lab/recording/redaction.h"

#include <QApplication>

#include <clocale>

namespace halab::app {

namespace {

/// The device pixel ratio of the pictures, high enough for printing.
constexpr char sharpness[] = "2.5";

std::string withoutEnding(const std::string& path)
{
    const auto dot = path.rfind('.');
    const auto slash = path.rfind('/');
    return dot == std::string::npos || dot == 0 || (slash != std::string::npos && dot <= slash + 1)
        ? path
        : path.substr(0, dot);
}

Status write(const std::string& path, const QByteArray& bytes)
{
    HALAB_TRY(writeReportFile(path, {bytes.constData(), std::size_t(bytes.size())}));
    terminal::line(path);
    return {};
}

QString boxesInPdfOf(const lab::Account& account) { return boxesOnPaper(reportText(account, {}, {})); }

Status report(const std::string& path, const ReportOptions& options)
{
    HALAB_TRY(openRecording(path));
    // Recordings made with 1.1 or earlier may contain secrets.
    const auto recording =
        makeMachineHost()->host().disk().read(path).and_then(lab::redactRecording).and_then(lab::readRecording);
    HALAB_TRY(recording);
    const auto account = lab::accountOf(*recording);
    if (!account)
        return fail(account.error().kind, path + ": its lab cannot be read: " + account.error().toString());
    const bool isNamed = !options.output.empty();
    const bool isPdf = isNamed ? options.output.ends_with(".pdf") : options.format != "html";
    const bool isWeb = isNamed ? !isPdf : options.format != "pdf";
    const auto name = withoutEnding(path);
    const auto pictures = picturesOf(*recording, *account, isWeb);
    if (const auto boxes = isPdf ? boxesInPdfOf(*account) : QString(); !boxes.isEmpty())
        terminal::errorPage("halab report: warning: " + shownLine(path).toStdString() + ": no font can print " +
            boxes.toStdString() +
            ", so the PDF has boxes or gaps; install a font that has them, or use --format=html\n");
    if (isPdf)
        HALAB_TRY(write(isNamed ? options.output : name + ".pdf", pdfPagesOf(*account, pictures)));
    if (isWeb)
        HALAB_TRY(write(isNamed ? options.output : name + ".html", webPageOf(*account, pictures)));
    return {};
}

} // namespace

QString boxesInReport(const std::string& recording)
{
    const auto account = openRecording(recording).and_then([](const auto& read) { return lab::accountOf(read); });
    return account ? boxesInPdfOf(*account) : QString();
}

Status writeReportHere(const std::string& recording, const std::string& output)
{
    auto& theme = Theme::instance();
    const auto mode = theme.mode();
    const auto accessibility = theme.accessibility();
    const auto textScale = theme.textScale();
    theme.setAccessibility({});
    theme.setTextScale(1);
    ReportOptions options;
    options.output = output;
    auto status = report(recording, options);
    theme.setAccessibility(accessibility);
    theme.setTextScale(textScale);
    theme.apply(mode);
    return status;
}

int writeReports(const Arguments& arguments)
{
    int code = exitPass;
    const auto options = readReportOptions(arguments, code);
    if (!options)
        return code;
    qputenv("QT_SCALE_FACTOR", sharpness);
    const auto application = makeApplication();
    std::setlocale(LC_NUMERIC, "C"); // Qt has switched to the user's locale
    takeTextsAsTheyAre();
    speak(languageFor(QString::fromStdString(options->language)));
    Theme::instance().apply(Theme::Mode::Light);
    for (const auto& path : options->recordings) {
        if (const auto status = report(path, *options); !status) {
            terminal::error("halab report", status.error().toString());
            code = exitUnknown;
        }
    }
    return code == exitPass ? exitPass : exitUnknown;
}

} // namespace halab::app
