#include "gui/workspace/recordings/recording_files.h"

#include "base/words.h"
#include "common/report_file.h"
#include "gui/kit/platform/abilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/programs.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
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

/// Returns a default path: "Lose one Prometheus" → "~/Documents/lose-one-prometheus.halab".
QString proposed(const QString& title, const QString& ending)
{
    QString name;
    for (const auto letter : title.toLower())
        name += letter.isLetterOrNumber() ? letter : u'-';
    while (name.contains(QStringLiteral("--")))
        name.replace(QStringLiteral("--"), QStringLiteral("-"));
    const auto folder = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return folder + u'/' + (name.isEmpty() ? QStringLiteral("run") : name.left(80)) + ending;
}

Status write(const QString& path, const QByteArray& bytes)
{
    return writeReportFile(path.toStdString(), {bytes.constData(), std::size_t(bytes.size())});
}

} // namespace

bool isRecordingFile(const QString& path)
{
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return false;
    return lab::looksLikeRecording(file.read(qint64(lab::beginBytes)).toStdString());
}

void saveRecording(const QByteArray& file, const QString& title, QWidget* window)
{
    const auto save = [file, window](const QString& path) {
        if (const auto written = write(path, file); !written)
            return tell(
                window, RecordingFiles::tr("Could not save the file: %1").arg(shownText(written.error().toString())));
        handOver(path);
        tell(window,
            RecordingFiles::tr(
                "The recording is saved. To watch it on any machine, choose File, Open a recording, or run halab %1.")
                .arg(shownLine(QFileInfo(path).fileName())));
    };
    chooseNewFile(window,
        {.title = RecordingFiles::tr("Save the recording"),
            .kinds = RecordingFiles::tr("Recordings (*.halab)"),
            .place = proposed(title, QString::fromLatin1(recordingEnding))},
        save);
}

void saveReport(const QByteArray& file, const QString& title, QWidget* window)
{
    const auto pdf = RecordingFiles::tr("PDF (*.pdf)"), web = RecordingFiles::tr("Web page, one file (*.html)");
    chooseNewFile(window,
        {.title = RecordingFiles::tr("Save the report"),
            .kinds = pdf + QStringLiteral(";;") + web,
            .place = proposed(title, QStringLiteral(".pdf"))},
        [file, window](const QString& path) {
            const auto ending = QFileInfo(path).suffix();
            const bool isKnown = ending == u"pdf" || ending == u"html";
            saveReportTo(isKnown ? path : path + QStringLiteral(".pdf"), file, window);
        });
}

namespace {

/// Renders the report of the recording in `source`. The shared pointer keeps that temporary file alive until rendering
/// ends.
void drawReport(const QString& path, const std::shared_ptr<QTemporaryFile>& source, QWidget* window)
{
    const auto end = [source, path, window](bool isDone, const QString& complaint) {
        if (isDone) {
            handOver(path);
            return tell(window,
                can(Ability::Folders)
                    ? RecordingFiles::tr("The report is saved in %1.").arg(shownLine(path))
                    : RecordingFiles::tr("%1 is in your downloads.").arg(shownLine(QFileInfo(path).fileName())));
        }
        const auto why = complaint.isEmpty() ? RecordingFiles::tr("the program that creates it stopped unexpectedly")
                                             : shownText(complaint);
        tell(window, RecordingFiles::tr("Could not create the report: %1").arg(why));
    };
    if (!can(Ability::Programs)) {
        const auto drawn = writeReportHere(source->fileName().toStdString(), path.toStdString());
        return end(drawn.has_value(), drawn ? QString() : QString::fromStdString(drawn.error().toString()));
    }
    // Use another process: the report's diagrams have their own theme and size, which would briefly affect this window.
    runAnotherWindow(
        {QStringLiteral("report"), QStringLiteral("--language=") + QString::fromStdString(Words::language()),
            QStringLiteral("--output=") + path, source->fileName()},
        window, end);
}

} // namespace

void saveReportTo(const QString& path, const QByteArray& file, QWidget* window)
{
    const auto source = std::make_shared<QTemporaryFile>();
    if (!source->open() || source->write(file) != file.size() || !source->flush())
        return tell(window, RecordingFiles::tr("Could not save the file: %1").arg(source->errorString()));
    const auto boxes = path.endsWith(u".pdf") ? boxesInReport(source->fileName().toStdString()) : QString();
    if (boxes.isEmpty())
        return drawReport(path, source, window);
    ask(window, RecordingFiles::tr("These characters would be boxes or gaps in the PDF"),
        RecordingFiles::tr("%1\n\nHA Lab has no font that can print them. A report as a web page keeps them.")
            .arg(boxes),
        RecordingFiles::tr("Save anyway"), [=] { drawReport(path, source, window); });
}

} // namespace halab::app
