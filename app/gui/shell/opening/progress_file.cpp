#include "gui/shell/opening/progress_file.h"

#include "base/i18n.h"
#include "base/text_file.h"
#include "common/output/output_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/user_file.h"
#include "gui/learn/course/course_progress.h"
#include "gui/learn/course/lab_list.h"
#include "gui/shell/home_page.h"
#include "gui/shell/window_pages.h"

#include <QFile>
#include <QFileInfo>
#include <QSettings>
#include <QStandardPaths>

namespace halab::app {

ProgressFile::ProgressFile(WindowPages& pages, const LabList& labs)
    : QObject(&pages)
    , m_pages(pages)
    , m_labs(labs)
{
}

bool ProgressFile::isProgressFile(const QString& path)
{
    QFile file(path);
    return QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) &&
        looksLikeProgress(decodeTextFile(file.read(qint64{CourseProgress::bytesMax}).toStdString()));
}

void ProgressFile::save()
{
    if (loadCourseProgress().labs.empty())
        return showMessageBox(m_pages.window(), tr("There is no progress to save yet. Start an exercise first."));
    chooseNewFile(m_pages.window(),
        {.title = tr("Save your progress"),
            .filters = tr("Progress (*.json)"),
            .initialPath = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation) +
                QStringLiteral("/halab-progress.json")},
        [this](const QString& path) { saveTo(path); });
}

void ProgressFile::saveTo(const QString& path)
{
    const auto progress = loadCourseProgress();
    if (const auto written = writeOutputFile(path.toStdString(), OutputKind::Progress, toJson(progress) + '\n');
        !written)
        return showMessageBox(
            m_pages.window(), tr("Could not save the file: %1").arg(sanitizeText(written.error().toString())));
    deliverSavedFile(path);
    const auto messageTemplate = I18n::tr("%1 has your progress in %n exercise.|%1 has your progress in %n exercises.",
        nullptr, int(progress.labs.size()));
    showMessageBox(m_pages.window(),
        sanitizeLine(formatText(messageTemplate, {QFileInfo(path).fileName().toStdString()})) + u' ' +
            tr("Drop this file on HA Lab in another browser or on another machine."));
}

void ProgressFile::choose()
{
    chooseFile(m_pages.window(), {.title = tr("Load your progress"), .filters = tr("Progress (*.json)")},
        [this](const QString& path) { open(path); });
}

void ProgressFile::open(const QString& path)
{
    const auto progress = readUserFile(path, CourseProgress::bytesMax).and_then(parseCourseProgress);
    if (!progress)
        return showMessageBox(m_pages.window(),
            tr("%1 cannot be loaded. Your progress is unchanged.").arg(sanitizeLine(QFileInfo(path).fileName())) +
                QStringLiteral("\n\n") + sanitizeLine(progress.error().message));
    auto summary = formatImportSummary(importCourseProgress(*progress), qsizetype(progress->labs.size()));
    QSettings settings;
    settings.sync();
    if (settings.status() != QSettings::NoError)
        summary += QStringLiteral("\n\n") +
            tr("HA Lab cannot write to %1, so this is lost when you close it.").arg(sanitizeLine(settings.fileName()));
    m_pages.home()->refresh();
    showMessageBox(m_pages.window(), summary);
}

QString ProgressFile::formatImportSummary(const QStringList& changedLabIds, qsizetype labsInFile) const
{
    constexpr qsizetype linesMax = 8;
    if (changedLabIds.isEmpty())
        return tr("Nothing has changed: this file has no better result than you have here.");
    QStringList lines;
    for (const auto& lab : m_labs.labs()) {
        if (!changedLabIds.contains(lab.id))
            continue;
        const auto result = LabProgress::load(lab.id);
        const auto line = result.finished ? tr("%1: finished, %2 of 100 points") : tr("%1: begun, %2 of 100 points");
        lines << line.arg(lab.title, QString::number(result.score));
    }
    const int imported = int(changedLabIds.size()), unlisted = imported - int(lines.size()),
              unchanged = int(labsInFile) - imported;
    QStringList parts{
        sanitizeLine(I18n::tr(
            "The file has brought your progress in %n exercise.|The file has brought your progress in %n exercises.",
            nullptr, imported)),
        lines.mid(0, linesMax).join(u'\n') + (lines.size() > linesMax ? QStringLiteral("\n…") : QString())};
    if (unlisted > 0)
        parts << sanitizeLine(I18n::tr("%n exercise is not on the start page here. Its progress is kept for later.|%n "
                                       "exercises are not on the start page here. Their progress is kept for later.",
            nullptr, unlisted));
    if (unchanged > 0)
        parts << sanitizeLine(I18n::tr("In %n other exercise, your result here is at least as good.|In %n other "
                                       "exercises, your result here is at least as good.",
            nullptr, unchanged));
    parts.removeAll(QString());
    return parts.join(QStringLiteral("\n\n"));
}

} // namespace halab::app
