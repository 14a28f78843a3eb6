#include "gui/learn/report/write_reports.h"

#include "cli/lab_play.h"
#include "cli/report_options.h"
#include "common/language.h"
#include "common/output/output_file.h"
#include "common/recording_file.h"
#include "common/terminal.h"
#include "gui/kit/platform/running.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/report/pdf_pages.h"
#include "gui/learn/report/print_style.h"
#include "gui/learn/report/web_page.h"
#include "lab/recording/redaction.h"

#include <QApplication>

#include <clocale>

namespace halab::app {

namespace {

/// The device pixel ratio of the pictures, high enough for printing.
constexpr char pictureScaleFactor[] = "2.5";

std::string withoutExtension(const std::string& path)
{
    const auto dot = path.rfind('.');
    const auto slash = path.rfind('/');
    return dot == std::string::npos || dot == 0 || (slash != std::string::npos && dot <= slash + 1)
        ? path
        : path.substr(0, dot);
}

Status saveAndPrintPath(const std::string& path, OutputKind outputKind, const QByteArray& bytes)
{
    HALAB_TRY(writeOutputFile(path, outputKind, {bytes.constData(), std::size_t(bytes.size())}));
    terminal::verbatimLine(path);
    return {};
}

QString unprintableInReport(const lab::RecordingSummary& runReport)
{
    return unprintableCodePoints(reportBodyHtml(runReport, {}, {}));
}

Status writeReportForRecording(const std::string& path, const ReportOptions& options)
{
    const auto original = openRecording(path);
    HALAB_TRY(original);
    // Recordings made with 1.1 or earlier may contain secrets.
    const auto recording = lab::redactRecording(original->entries.file()).and_then(lab::readRecording);
    HALAB_TRY(recording);
    const auto runReport = lab::summarizeRecording(*recording);
    if (!runReport)
        return fail(runReport.error().kind, path + ": its lab cannot be read: " + runReport.error().toString());
    const bool hasOutputPath = !options.output.empty();
    const bool isPdf = hasOutputPath ? options.output.ends_with(".pdf") : options.format != "html";
    const bool isWeb = hasOutputPath ? !isPdf : options.format != "pdf";
    const auto name = withoutExtension(path);
    const auto pictures = renderReportPictures(*recording, *runReport, isWeb);
    if (const auto unprintable = isPdf ? unprintableInReport(*runReport) : QString(); !unprintable.isEmpty())
        terminal::errorPage("halab report: warning: " + sanitizeLine(path).toStdString() + ": no font can print " +
            unprintable.toStdString() +
            ", so the PDF has boxes or gaps; install a font that has them, or use --format=html\n");
    if (isPdf)
        HALAB_TRY(saveAndPrintPath(
            hasOutputPath ? options.output : name + ".pdf", OutputKind::Pdf, renderPdf(*runReport, pictures)));
    if (isWeb)
        HALAB_TRY(saveAndPrintPath(hasOutputPath ? options.output : name + ".html", OutputKind::Html,
            renderReportWebPage(*runReport, pictures)));
    return {};
}

} // namespace

QString unprintableInRecording(const std::string& recordingPath)
{
    const auto runReport =
        openRecording(recordingPath).and_then([](const auto& loaded) { return lab::summarizeRecording(loaded); });
    return runReport ? unprintableInReport(*runReport) : QString();
}

Status writeReportInProcess(const std::string& recordingPath, const std::string& outputPath)
{
    auto& theme = Theme::instance();
    const auto mode = theme.mode();
    const auto accessibility = theme.accessibility();
    const auto textScale = theme.textScale();
    theme.setAccessibility({});
    theme.setTextScale(1);
    ReportOptions options;
    options.output = outputPath;
    auto status = writeReportForRecording(recordingPath, options);
    theme.setAccessibility(accessibility);
    theme.setTextScale(textScale);
    theme.apply(mode);
    return status;
}

int writeReports(const Arguments& arguments)
{
    int code = exitPass;
    const auto options = parseReportOptions(arguments, code);
    if (!options)
        return code;
    qputenv("QT_SCALE_FACTOR", pictureScaleFactor);
    const auto application = makeApplication();
    std::setlocale(LC_NUMERIC, "C"); // Qt has switched to the user's locale
    installPlainTextDefault();
    applyLanguage(resolveLanguage(QString::fromStdString(options->language)));
    Theme::instance().apply(Theme::Mode::Light);
    for (const auto& path : options->recordings) {
        if (const auto status = writeReportForRecording(path, *options); !status) {
            terminal::error("halab report", status.error().toString());
            code = exitUnknown;
        }
    }
    return code == exitPass ? exitPass : exitUnknown;
}

} // namespace halab::app
