#pragma once

// Helpers for tests that need a course with many exercises, or saved progress.

#include "app/lab_window.h"
#include "host/world.h"
#include "lab/loading/course.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

#include <vector>

namespace halab::test {

/// A temporary labs folder with the real course.yaml and up to 24 placeholder exercises. All are copies of one small
/// lab with different metadata. addRemainingLabs() completes the course.
class CourseFolder {
public:
    struct Exercise {
        const char *id, *title, *level;
        int minutes;
        /// The learning outcome listed for the exercise.
        const char* outcome;
    };

    static const std::vector<Exercise>& sampleExercises()
    {
        static const std::vector<Exercise> exercises{
            {"silence-sync", "A silence travels", "beginner", 5, "Make and end a silence on any member"},
            {"lose-one-prometheus", "Lose one Prometheus", "beginner", 8, "Say who notices, and when"},
            {"three-ways-to-leave", "Stopped, crashed, asleep", "beginner", 9, "Tell how an Alertmanager was lost"},
            {"when-will-it-ring", "When will it ring?", "beginner", 8, "Compute when each message comes"},
            {"tell-every-one", "Tell every Alertmanager", "intermediate", 9, "Find a load balancer that is in the way"},
            {"one-label-too-many", "One label too many", "intermediate", 8, "Drop a replica label from alerts"},
            {"ill-pager", "The pager was ill", "intermediate", 9, "Choose `frobnication-timeout`"},
            {"watchdog", "The alert that must never stop", "intermediate", 9, "Build a dead man's switch"},
            {"split-brain", "Two halves, two messages", "intermediate", 9, "Tell a cut from a noticed one"},
            {"silence-in-a-split", "A silence on the wrong side", "intermediate", 9, "Predict which edit survives"},
            {"ghost", "The alert that came back", "advanced", 10, "Choose frobnication-timeout for many members"},
            {"two-histories", "Two servers, two histories", "beginner", 8, "Find the gap that a graph hides"},
            {"one-store-for-two", "One store for two servers", "intermediate", 10, "Label the pair"},
            {"false-all-clear", "All clear, says the restart", "advanced", 9, "Say what the second server is for"},
            {"two-opinions", "Two servers, two opinions", "advanced", 9, "Recognise a disagreement"},
            {"watch-the-watchers", "Who watches the watchers?", "intermediate", 12, "Write the four rules"},
            {"rolling-upgrade", "One after the other", "intermediate", 12, "Restart a cluster under fire"},
            {"name-each-other", "Everybody names everybody", "intermediate", 8, "Leave no island"},
            {"half-a-reload", "Half a reload", "intermediate", 8, "Prove that both have the configuration"},
            {"lost-silences", "Where silences live", "intermediate", 10, "Save and restore silences"},
            {"moving-house", "Moving house", "intermediate", 10, "Replace a member without a gap"},
            {"four-mistakes", "Four mistakes", "intermediate", 12, "Read a configuration for its mistakes"},
            {"name-the-cause", "Name the cause", "advanced", 15, "Find a hidden fault from its traces"},
            {"build-a-pair", "Build it", "advanced", 20, "Turn two machines into a pair"},
        };
        return exercises;
    }

    explicit CourseFolder(std::size_t count = sampleExercises().size())
    {
        QVERIFY(QDir(m_folder.path()).mkpath(QStringLiteral("labs")));
        const auto conf = LabWindow::labs() + QStringLiteral("/../conf/high_availability/");
        for (const auto& name : QDir(conf).entryList(QDir::Files))
            write(QStringLiteral("../conf/high_availability/") + name, read(conf + name));
        QVERIFY(
            QFile::copy(LabWindow::labs() + QStringLiteral("/course.yaml"), path() + QStringLiteral("/course.yaml")));
        for (std::size_t i = 0; i < count; ++i)
            add(sampleExercises()[i]);
    }

    /// Adds a placeholder for every missing lab that course.yaml names. Each lasts ten minutes and has its ID as its
    /// title.
    void addRemainingLabs() const
    {
        const auto machine = makeMachineHost();
        for (const auto& name : lab::loadCourse(machine->host().disk(), path().toStdString()).missingExercises)
            add({name.c_str(), name.c_str(), "intermediate", 10, "Find something out"});
    }

    QString path() const { return m_folder.filePath(QStringLiteral("labs")); }

    /// Writes `text` to the file `name`, relative to path().
    void write(const QString& name, const QByteArray& text) const
    {
        const auto file = path() + u'/' + name;
        QVERIFY(QDir().mkpath(QFileInfo(file).path()));
        QFile::remove(file);
        QFile out(file);
        QVERIFY(out.open(QIODevice::WriteOnly));
        out.write(text);
    }

    void add(const Exercise& exercise) const
    {
        auto lines = read(LabWindow::labs() + QStringLiteral("/silence-sync/lab.yaml")).split('\n');
        for (auto& line : lines) {
            if (line.startsWith("id: "))
                line = QByteArray("id: ") + exercise.id;
            else if (line.startsWith("title: "))
                line = QByteArray("title: \"") + exercise.title + '"';
            else if (line.startsWith("level: "))
                line = QByteArray("level: ") + exercise.level;
            else if (line.startsWith("minutes: "))
                line = "minutes: " + QByteArray::number(exercise.minutes);
            else if (line.startsWith("  - Create and expire"))
                line = QByteArray("  - \"") + exercise.outcome + '"';
        }
        write(QString::fromLatin1(exercise.id) + QStringLiteral("/lab.yaml"), lines.join('\n'));
    }

private:
    static QByteArray read(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_folder;
};

/// Stores progress as if the student had finished `lab` earlier.
inline void saveFinishedProgress(const QString& lab, int points)
{
    app::LabProgress{.score = points, .finished = true, .step = {}}.save(lab);
}

/// Stores progress as if the student had left `lab` at `step`.
inline void savePartialProgress(const QString& lab, int points, const QString& step)
{
    app::LabProgress{.score = points, .finished = false, .step = step}.save(lab);
}

} // namespace halab::test
