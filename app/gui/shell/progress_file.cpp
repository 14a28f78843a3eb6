#include "gui/shell/progress_file.h"

#include "base/words.h"
#include "common/report_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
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

bool ProgressFile::isOne(const QString& path)
{
    constexpr qint64 beginBytes = 64;
    QFile file(path);
    return QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) &&
        looksLikeProgress(file.read(beginBytes).toStdString());
}

void ProgressFile::save()
{
    if (keptProgress().labs.empty())
        return tell(m_pages.window(), tr("There is no progress to save yet. Start an exercise first."));
    chooseNewFile(m_pages.window(),
        {.title = tr("Save your progress"),
            .kinds = tr("Progress (*.json)"),
            .place = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation) +
                QStringLiteral("/halab-progress.json")},
        [this](const QString& path) { saveTo(path); });
}

void ProgressFile::saveTo(const QString& path)
{
    const auto progress = keptProgress();
    if (const auto written = writeReportFile(path.toStdString(), toJson(progress) + '\n'); !written)
        return tell(m_pages.window(), tr("Could not save the file: %1").arg(shownText(written.error().toString())));
    handOver(path);
    const auto holds = Words::tr("%1 has your progress in %n exercise.|%1 has your progress in %n exercises.", nullptr,
        int(progress.labs.size()));
    tell(m_pages.window(),
        shownLine(filled(holds, {QFileInfo(path).fileName().toStdString()})) + u' ' +
            tr("Drop this file on HA Lab in another browser or on another machine."));
}

void ProgressFile::choose()
{
    chooseFile(m_pages.window(), {.title = tr("Load your progress"), .kinds = tr("Progress (*.json)")},
        [this](const QString& path) { open(path); });
}

void ProgressFile::open(const QString& path)
{
    const auto progress = readUserFile(path, CourseProgress::bytesMax).and_then(progressFrom);
    if (!progress)
        return tell(m_pages.window(),
            tr("%1 cannot be loaded. Your progress is unchanged.").arg(shownLine(QFileInfo(path).fileName())) +
                QStringLiteral("\n\n") + shownLine(progress.error().message));
    auto said = describe(bringProgress(*progress), qsizetype(progress->labs.size()));
    QSettings settings;
    settings.sync();
    if (settings.status() != QSettings::NoError)
        said += QStringLiteral("\n\n") +
            tr("HA Lab cannot write to %1, so this is lost when you close it.").arg(shownLine(settings.fileName()));
    m_pages.home()->refresh();
    tell(m_pages.window(), said);
}

QString ProgressFile::describe(const QStringList& changed, qsizetype count) const
{
    constexpr qsizetype namedMax = 8;
    if (changed.isEmpty())
        return tr("Nothing has changed: this file has no better result than you have here.");
    QStringList named;
    for (const auto& lab : m_labs.labs()) {
        if (!changed.contains(lab.id))
            continue;
        const auto result = LabProgress::load(lab.id);
        const auto line = result.finished ? tr("%1: finished, %2 of 100 points") : tr("%1: begun, %2 of 100 points");
        named << line.arg(lab.title, QString::number(result.score));
    }
    const int brought = int(changed.size()), unlisted = brought - int(named.size()), kept = int(count) - brought;
    QStringList parts{
        shownLine(Words::tr(
            "The file has brought your progress in %n exercise.|The file has brought your progress in %n exercises.",
            nullptr, brought)),
        named.mid(0, namedMax).join(u'\n') + (named.size() > namedMax ? QStringLiteral("\n…") : QString())};
    if (unlisted > 0)
        parts << shownLine(Words::tr("%n exercise is not on the start page here. Its progress is kept for later.|%n "
                                     "exercises are not on the start page here. Their progress is kept for later.",
            nullptr, unlisted));
    if (kept > 0)
        parts << shownLine(Words::tr("In %n other exercise, your result here is at least as good.|In %n other "
                                     "exercises, your result here is at least as good.",
            nullptr, kept));
    parts.removeAll(QString());
    return parts.join(QStringLiteral("\n\n"));
}

} // namespace halab::app
