#pragma once

// A lesson in simulated time, which a test drives with typed lines. It keeps everything that the lesson prints.

#include "base/text_wrap.h"
#include "cli/lesson/terminal_lesson.h"
#include "exercise/exercise.h"
#include "lab/runner/runner.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <string>

namespace halab::test {

class TypedLesson {
public:
    struct Options {
        std::string labFolder;
        std::string timing = "classroom";
        int columns = 80;
        QString progressId = {};
        halab::lab::SavedRun resume = {};
        std::uint64_t seed = 0;
        std::string ownFolder = {};
        halab::lab::LabPart part = halab::lab::LabPart::Long;
    };

    static std::string courseLab(const std::string& name)
    {
        return qEnvironmentVariable("HALAB_SOURCE_DIR", ".").toStdString() + "/labs/" + name;
    }

    /// Opens the lab and lets it run until its first step is on the screen.
    explicit TypedLesson(const Options& options)
        : m_lesson({.output = {.columns = [columns = options.columns] { return columns; },
                        .writeLine = [this](const std::string& row) { m_rows << QString::fromStdString(row); }},
                       .runShell = [this](const QStringList& arguments) { return shell(arguments); },
                       .remember = [](const std::string&) {}},
              options.progressId, options.ownFolder)
    {
        const auto opened = m_lesson.open({.labFolder = options.labFolder,
                                              .runtime = "simulated",
                                              .timing = options.timing,
                                              .seed = options.seed,
                                              .resume = options.resume,
                                              .part = options.part},
            {});
        if (!opened)
            qFatal("%s", opened.error().toString().c_str());
        runUntil([this] { return session().runner().isReady() && !session().isResuming(); });
    }

    app::TerminalLesson& lesson() { return m_lesson; }
    halab::lab::Session& session() const { return m_lesson.session(); }
    const QStringList& rows() const { return m_rows; }
    /// Returns what was printed since the row `from`, with each run of whitespace as one space.
    QString textSince(qsizetype from = 0) const { return m_rows.mid(from).join(u' ').simplified(); }
    QByteArray transcriptEnd() const
    {
        return m_rows.mid(std::max<qsizetype>(0, m_rows.size() - 60)).join(u'\n').toUtf8();
    }

    /// Types a line, lets the lab react for `time`, and returns what was printed.
    QString type(const std::string& line, Duration time = std::chrono::milliseconds{50})
    {
        m_rows << QString::fromStdString(halab::elideText("halab> " + line, 20));
        const auto from = m_rows.size();
        m_lesson.enter(line);
        const auto end = session().world().now() + time;
        runUntil([&] { return session().world().now() >= end || session().world().speed() <= 0; }, time);
        return textSince(from);
    }

    /// Lets lab time pass until `isDone`, or at most for `limit`. Presses Enter at each pause. Returns `isDone`.
    bool runUntil(const std::function<bool()>& isDone, Duration limit = std::chrono::minutes{30})
    {
        constexpr Duration slice = std::chrono::seconds{1};
        auto& world = session().world();
        for (const auto end = world.now() + limit; !isDone() && world.now() < end && !m_lesson.isOver();) {
            if (world.speed() <= 0)
                m_lesson.enter({});
            world.runUntil(isDone, std::min<Duration>(slice, end - world.now()));
            m_lesson.update();
        }
        return isDone();
    }

    /// Stands in for the shell and the editor.
    std::function<int(const QStringList&)> shell = [](const QStringList&) { return 127; };

private:
    QStringList m_rows;
    app::TerminalLesson m_lesson;
};

} // namespace halab::test
