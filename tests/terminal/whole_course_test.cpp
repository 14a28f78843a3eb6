// Plays every lab of the course at the prompt. Each action of a step's solution is typed as a command, and the lab
// never solves anything itself.

#include "base/durations.h"
#include "base/text.h"
#include "cli/console/guide_commands.h"
#include "cluster/nodes/faults.h"
#include "exercise/question.h"
#include "lab/action_wording.h"
#include "lab/checks/judge.h"
#include "lab/loading/loader.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "terminal/typed_lesson.h"

#include <QFile>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace {

using halab::lab::Action;
using halab::test::TypedLesson;

/// Types the solution of one step.
class SolutionTypist {
public:
    SolutionTypist(TypedLesson& lesson, const QTemporaryDir& folder)
        : m_lesson(lesson)
        , m_silencesFile(folder.filePath("silences.json").toStdString())
    {
    }

    void typeStep(const halab::lab::Step& step)
    {
        // A solution that repeats the actions of the step's button is typed as `play`.
        const auto isSame = [](const Action& a, const Action& b) {
            return a.kind == b.kind && a.command.fault == b.command.fault && a.command.node == b.command.node;
        };
        for (auto action = step.solve.begin(); action != step.solve.end(); ++action) {
            const bool startsPlay = !step.play.empty() && step.solve.end() - action >= std::ssize(step.play) &&
                std::equal(step.play.begin(), step.play.end(), action, isSame);
            if (startsPlay) {
                m_lesson.type("play");
                m_lesson.runUntil([&] { return !m_lesson.session().snapshot().guide.playing; });
                action += std::ssize(step.play) - 1;
            } else if (applies(*action)) {
                typeAction(*action);
            }
        }
    }

private:
    std::string resolve(const std::string& text) const
    {
        return halab::lab::resolveName(text, m_lesson.session().runner().evidence()).value_or(text);
    }
    std::string resolveValue(const std::string& text) const
    {
        return halab::lab::resolveValue(text, m_lesson.session().runner().evidence()).value_or(text);
    }
    bool applies(const Action& action) const
    {
        return std::ranges::all_of(
            action.when, [&](const auto& wanted) { return resolve("{{" + wanted.first + "}}") == wanted.second; });
    }
    std::string matchersOf(const Action& action) const
    {
        const auto matcher = [&](const auto& label) { return label.first + "=\"" + resolveValue(label.second) + '"'; };
        return halab::joined(action.labels, " ", matcher) + ' ' + action.value;
    }

    void typeFault(const halab::lab::LabCommand& command)
    {
        using enum halab::lab::FaultDefinition::Target;
        const auto& fault = *halab::lab::faultNamed(command.fault);
        const auto node = resolve(command.node);
        std::string line = command.fault + ' ' + node + ' ' + resolve(command.otherNode) + command.machineOrZone;
        if (fault.target == Flags) {
            line = "flag " + node;
            for (const auto& [name, values] : command.flags) {
                line += values.empty() ? ' ' + name + '=' : "";
                for (const auto& value : values)
                    line += ' ' + name + "=\"" + resolve(value) + '"';
            }
        } else if (fault.target == File && !command.path.empty()) {
            line = "set " + node + ' ' + command.file + ' ' + command.path + " \"" + resolveValue(command.text) + '"';
        } else if (fault.target == File) {
            line = "edit " + node + ' ' + command.file;
            m_lesson.shell = [&](const QStringList& arguments) {
                QFile file(arguments.last());
                return file.open(QIODevice::WriteOnly) && file.write(command.text.c_str()) > 0 ? 0 : 1;
            };
        } else if (!fault.parameter.key.empty()) {
            line += ' ' +
                (fault.parameter.isDuration ? halab::formatDuration(command.duration) : std::to_string(command.number));
        }
        m_lesson.type(line);
    }

    void typeAnswer(const Action& action)
    {
        const auto guide = m_lesson.session().snapshot().guide;
        const auto* question = halab::app::findOpenQuestion(guide);
        QVERIFY2(question != nullptr && question->id == action.id, m_lesson.transcriptEnd().constData());
        const auto& source = *m_lesson.session().exercise().question(action.id);
        const auto value = source.choiceTexts.contains(action.value) ? action.value : resolveValue(action.value);
        const auto choice = std::ranges::find(question->choices, source.resolveChoice(value));
        QVERIFY(question->choices.empty() || choice != question->choices.end());
        m_lesson.type(question->choices.empty()
                ? value
                : halab::app::labelChoices(*question).at(std::size_t(choice - question->choices.begin())));
    }

    void typeAction(const Action& action)
    {
        const auto node = resolve(action.node);
        const auto& runner = m_lesson.session().runner();
        switch (action.kind) {
        case Action::Kind::Fault:
            return typeFault(action.command);
        case Action::Kind::SilenceCreate:
            m_lesson.type("silence " + node + ' ' + matchersOf(action) + ' ' + halab::formatDuration(action.duration));
            break;
        case Action::Kind::SilenceExpire:
            m_lesson.type("expire " + node + ' ' + matchersOf(action));
            break;
        case Action::Kind::SilencesSave:
            m_lesson.type("silences.save " + node + ' ' + m_silencesFile);
            break;
        case Action::Kind::SilencesImport:
            m_lesson.type("silences.import " + node + ' ' + m_silencesFile);
            break;
        case Action::Kind::UiOpen: {
            const auto parts = halab::splitAt(resolve(action.id), '/');
            m_lesson.type(parts.at(1) + ' ' + parts.at(0));
            break;
        }
        case Action::Kind::Answer:
            return typeAnswer(action);
        case Action::Kind::Play:
            m_lesson.type("play");
            break;
        case Action::Kind::Wait:
            m_lesson.runUntil([] { return false; }, action.duration);
            break;
        case Action::Kind::RunUntil:
            m_lesson.runUntil(
                [&] { return runner.judge(action.id)->verdict() != halab::lab::ExerciseVerdict::Unknown; });
            break;
        case Action::Kind::AlertPost:
        case Action::Kind::Load:
        case Action::Kind::Round:
        case Action::Kind::BeginTry:
        case Action::Kind::Drill:
            QFAIL("only `play` does this, but the step's button has other actions");
        }
    }

    TypedLesson& m_lesson;
    std::string m_silencesFile;
};

} // namespace

class WholeCourseTest : public QObject {
    Q_OBJECT

    static void addCourseRows()
    {
        QTest::addColumn<QString>("folder");
        const auto labs =
            halab::lab::listExercises(halab::makeMachineHost()->host().disk(), TypedLesson::courseLab(""));
        QVERIFY(labs.size() >= 38);
        for (const auto& lab : labs)
            QTest::newRow(lab.id.c_str()) << QString::fromStdString(lab.folder);
    }

private Q_SLOTS:
    static void typedCommandsEarnAllPoints_data() { halab::test::addSweptLabRows(); }

    static void typedCommandsEarnAllPoints()
    {
        QFETCH(const halab::test::LabVersion, version);
        const QTemporaryDir files;
        TypedLesson lesson({.labFolder = version.folder().toStdString(), .part = version.part});
        SolutionTypist typist(lesson, files);
        const auto& steps = lesson.session().exercise().steps;
        const auto& navigation = lesson.lesson().screen().navigation();
        const auto& runner = lesson.session().runner();
        for (int index = 0; index < std::ssize(steps); ++index) {
            while (navigation.destination() && navigation.shownStep() < index)
                lesson.type("");
            QVERIFY(lesson.runUntil([&] { return !runner.isPreparing(); }));
            if (runner.currentStep() == index)
                typist.typeStep(steps[std::size_t(index)]);
            QVERIFY(!QTest::currentTestFailed());
            QVERIFY2(lesson.runUntil([&] { return runner.currentStep() != index; }, std::chrono::minutes{10}),
                lesson.transcriptEnd().constData());
        }
        QVERIFY2(lesson.runUntil([&] { return runner.isFinished(); }), lesson.transcriptEnd().constData());
        while (navigation.destination())
            lesson.type("");
        if (qEnvironmentVariableIsSet("HALAB_SHOW_OUTPUT"))
            qInfo().noquote() << lesson.rows().join(u'\n');
        QVERIFY(lesson.lesson().isOver());
        QVERIFY2(lesson.textSince().contains("Passed: 100 of 100 points"), lesson.transcriptEnd().constData());
        QVERIFY(lesson.textSince().contains(QString::fromStdString(runner.view().card.sentence)));
        for (const auto& step : runner.view().steps) {
            const auto takeaway = QString::fromStdString(step.takeaway).simplified();
            QVERIFY2(step.moves || lesson.textSince().contains(takeaway), qPrintable(takeaway));
        }
        for (const auto& row : lesson.rows())
            QVERIFY2(halab::displayWidth(row.toStdString()) <= 80, qPrintable(row));
    }

    static void textsNameCommandsAndNoClicks_data() { addCourseRows(); }

    static void textsNameCommandsAndNoClicks()
    {
        QFETCH(const QString, folder);
        static const QRegularExpression windowWord(
            R"(\b(click\w*|press(es|ed)?|buttons?|cards?|picture|tabs?|menus?|slider|panel)\b)",
            QRegularExpression::CaseInsensitiveOption);
        static const QRegularExpression placeholder(R"(\{\{.*?\}\})");
        TypedLesson lesson({.labFolder = folder.toStdString()});
        const auto& exercise = lesson.session().exercise();
        const auto commands = lesson.lesson().complete({});
        for (const auto& source : exercise.texts) {
            const auto text = QString::fromStdString(source.text);
            QVERIFY2(!QString(text).remove(placeholder).contains(windowWord), qPrintable(text));
            for (const auto& action : halab::lab::findTextActions(source.text))
                QVERIFY2(action.verb == "continue" || std::ranges::count(commands, action.verb) == 1, qPrintable(text));
        }
    }
};

HALAB_TEST(WholeCourseTest, "whole_course")
#include "whole_course_test.moc"
