#include "gui/workspace/recordings/recording_files.h"

#include "base/i18n.h"
#include "common/output/output_file.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/programs.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/report/write_reports.h"
#include "lab/recording/recording.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>
#include <QTemporaryFile>
#include <QWidget>

#include <memory>

namespace halab::app {

namespace {

struct RecordingFiles {
    Q_DECLARE_TR_FUNCTIONS(RecordingFiles)
};

/// Returns the default path for saving a file of the lab `title`. For example, "Lose one Prometheus" gives
/// "~/Documents/lose-one-prometheus.halab".
QString suggestedPath(const QString& title, const QString& extension)
{
    QString name;
    for (const auto character : title.toLower())
        name += character.isLetterOrNumber() ? character : u'-';
    while (name.contains(QStringLiteral("--")))
        name.replace(QStringLiteral("--"), QStringLiteral("-"));
    const auto folder = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return folder + u'/' + (name.isEmpty() ? QStringLiteral("run") : name.left(80)) + extension;
}

} // namespace

bool isRecordingFile(const QString& path)
{
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return false;
    return lab::looksLikeRecording(file.read(qint64(lab::recordingPrefixBytes)).toStdString());
}

void saveRecording(const QByteArray& recordingBytes, const QString& title, QWidget* window)
{
    const auto save = [recordingBytes, window](const QString& path) {
        const auto written = writeOutputFile(path.toStdString(), OutputKind::Recording, recordingBytes.toStdString());
        if (!written)
            return showMessageBox(window,
                RecordingFiles::tr("Could not save the file: %1").arg(sanitizeText(written.error().toString())));
        deliverSavedFile(path);
        showMessageBox(window,
            RecordingFiles::tr(
                "The recording is saved. To watch it on any machine, choose File, Open a recording, or run halab %1.")
                .arg(sanitizeLine(QFileInfo(path).fileName())));
    };
    chooseNewFile(window,
        {.title = RecordingFiles::tr("Save the recording"),
            .filters = RecordingFiles::tr("Recordings (*.halab)"),
            .initialPath = suggestedPath(title, QString::fromLatin1(recordingExtension))},
        save);
}

void saveReport(const QByteArray& recordingBytes, const QString& title, QWidget* window)
{
    const auto pdf = RecordingFiles::tr("PDF (*.pdf)"), web = RecordingFiles::tr("Web page, one file (*.html)");
    chooseNewFile(window,
        {.title = RecordingFiles::tr("Save the report"),
            .filters = pdf + QStringLiteral(";;") + web,
            .initialPath = suggestedPath(title, QStringLiteral(".pdf"))},
        [recordingBytes, window](const QString& path) {
            const auto extension = QFileInfo(path).suffix();
            const bool isKnown = extension == u"pdf" || extension == u"html";
            saveReportTo(isKnown ? path : path + QStringLiteral(".pdf"), recordingBytes, window);
        });
}

namespace {

/// Renders the report of the recording in `source`. The shared pointer keeps that temporary file alive until rendering
/// ends.
void renderReportFile(const QString& path, const std::shared_ptr<QTemporaryFile>& source, QWidget* window)
{
    const auto onFinished = [source, path, window](bool succeeded, const QString& error) {
        if (succeeded) {
            deliverSavedFile(path);
            return showMessageBox(window,
                hasCapability(Capability::Folders)
                    ? RecordingFiles::tr("The report is saved in %1.").arg(sanitizeLine(path))
                    : RecordingFiles::tr("%1 is in your downloads.").arg(sanitizeLine(QFileInfo(path).fileName())));
        }
        const auto reason = error.isEmpty() ? RecordingFiles::tr("the program that creates it stopped unexpectedly")
                                            : sanitizeText(error);
        showMessageBox(window, RecordingFiles::tr("Could not create the report: %1").arg(reason));
    };
    if (!hasCapability(Capability::Programs)) {
        const auto status = writeReportInProcess(source->fileName().toStdString(), path.toStdString());
        return onFinished(status.has_value(), status ? QString() : QString::fromStdString(status.error().toString()));
    }
    // Use another process: the report's diagrams have their own theme and size, which would briefly affect this window.
    runHeadlessInstance(
        {QStringLiteral("report"), QStringLiteral("--language=") + QString::fromStdString(I18n::language()),
            QStringLiteral("--output=") + path, source->fileName()},
        window, onFinished);
}

} // namespace

void saveReportTo(const QString& path, const QByteArray& recordingBytes, QWidget* window)
{
    const auto source = std::make_shared<QTemporaryFile>();
    if (!source->open() || source->write(recordingBytes) != recordingBytes.size() || !source->flush())
        return showMessageBox(window, RecordingFiles::tr("Could not save the file: %1").arg(source->errorString()));
    const auto unprintable =
        path.endsWith(u".pdf") ? unprintableInRecording(source->fileName().toStdString()) : QString();
    if (unprintable.isEmpty())
        return renderReportFile(path, source, window);
    askConfirmation(window, RecordingFiles::tr("These characters would be boxes or gaps in the PDF"),
        RecordingFiles::tr("%1\n\nHA Lab has no font that can print them. A report as a web page keeps them.")
            .arg(unprintable),
        RecordingFiles::tr("Save anyway"), [=] { renderReportFile(path, source, window); });
}

} // namespace halab::app
