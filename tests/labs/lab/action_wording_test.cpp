// Tests the actions that a lab's texts name: their wording for the window and a terminal, and the loader's complaints.

#include "lab/action_wording.h"
#include "lab/checks/judge.h"
#include "lab/support.h"
#include "support/registry.h"

#include <QRegularExpression>

namespace lt = halab::test::lab;

class ActionWordingTest : public QObject {
    Q_OBJECT

    static std::string labWithText(const QString& text)
    {
        const auto lab = lt::with(lt::smallLab(), "Stop the hook within {{patience}}.", '"' + text.toStdString() + '"');
        return lt::with(lab, "    kind: do\n", "    kind: do\n    play: {title: Ring it, do: [{wait: 1s}]}\n") +
            "variables: {victim: {pool: [spare]}}\n";
    }

private Q_SLOTS:
    static void wordsActionForEachView_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("window");
        QTest::addColumn<QString>("terminal");
        const auto add = [](const char* text, const char* window, const char* terminal) {
            QTest::newRow(text) << text << window << terminal;
        };
        add("{{do stop hook}}.", "Press *Stop* on **hook**.", "Type `stop hook`.");
        add("{{do stop hook}}. {{do kill spare}}", "Press *Stop* on **hook**. Click **spare**, then *Kill*",
            "Type `stop hook`. Type `kill spare`");
        add("{{do flag hook answer.delay=2s}}", "Press *Change the flag…* on **hook**",
            "Type `flag hook answer.delay=2s`");
        add("{{do partition NODE NODE}}", "Right-click the link and choose *Cut*", "Type `partition NODE NODE`");
        add("Wait. Then {{do kill $victim}}", "Wait. Then press *Kill* on **spare**", "Wait. Then type `kill spare`");
        add("1. {{do start NODE}}", "1. Click its card, then *Start*", "1. Type `start NODE`");
        add("{{do reload hook spare}}", "Press *Reload* on **hook** and **spare**", "Type `reload hook spare`");
        add("{{do partition hook spare}}", "Press *Cut the link* on **hook**, for its link to spare",
            "Type `partition hook spare`");
        add("{{do skew hook 5m}}", "Right-click **hook** and choose *More faults*, then *Set clock*",
            "Type `skew hook 5m`");
        add("{{do wipe hook}}", "Right-click **hook** and choose *Wipe disk*", "Type `wipe hook`");
        add("{{do plot hook X}}. {{do query hook X}}",
            "Click **hook**, open *Expression*, and choose *Chart*. Click **hook**, open *Expression*, and choose "
            "*Table*",
            "Type `plot hook X`. Type `query hook X`");
        add("{{do query hook up == 0}}", "Click **hook** and open *Expression*. Run `up == 0`",
            "Type `query hook up == 0`");
        add("{{do play stop}}", "Press *Ring it*", "Type `play`");
        add("{{do continue}}", "Press *Continue*", "Press Enter");
        add("{{do start $stopped}}", "Press *Start* on **…**", "Type `start …`");
    }

    static void wordsActionForEachView()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, window);
        QFETCH(const QString, terminal);
        using enum halab::lab::Controls;
        for (const auto& [controls, expected] : {std::pair{Window, window}, {Terminal, terminal}}) {
            const auto exercise = lt::load(labWithText(text));
            QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
            const auto session =
                halab::lab::Session::open({.runtime = "simulated", .controls = controls}, *exercise).value();
            QCOMPARE(QString::fromStdString(session->snapshot().guide.steps.front().text), expected);
        }
    }

    /// The window words `edit` and `flag` only as the way to the editor, so the list itself has to state the change.
    static void numberedInstructionsStateTheEdit()
    {
        static const QRegularExpression item(QStringLiteral(R"(^\d+\. .*$)"), QRegularExpression::MultilineOption),
            flag(QStringLiteral(R"(\{\{do flag \S+ ([\w.-]+)=)")),
            editUntilLoad(QStringLiteral(R"(\{\{do edit [^}]*\}\}(.*?)\{\{do (?:reload|restart|apply))")),
            threeWords(QStringLiteral(R"((?:[A-Za-z]{2,}[^A-Za-z]+){3})"));
        const auto machine = halab::makeMachineHost();
        QStringList omissions;
        int editCount = 0;
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs")) {
            const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.folder, "classroom").value();
            for (const auto& step : exercise.steps) {
                const auto place = QString::fromStdString(exercise.id + ", " + step.id + ": ");
                QString list;
                for (const auto& line : item.globalMatch(QString::fromStdString(step.text))) {
                    list += line.captured() + u' ';
                    const auto changed = flag.match(line.captured());
                    if (changed.hasMatch() && !line.captured().contains(QStringLiteral("`--") + changed.captured(1)))
                        omissions << place + line.captured();
                }
                for (const auto& edit : editUntilLoad.globalMatch(list)) {
                    ++editCount;
                    if (!edit.captured(1).contains(threeWords))
                        omissions << place + edit.captured();
                }
            }
        }
        QVERIFY(editCount >= 10);
        QVERIFY2(omissions.isEmpty(), qPrintable(omissions.join(u'\n')));
    }

    static void quotesControlsInPlainText()
    {
        const auto exercise = lt::load(lt::with(lt::smallLab(), "say: It runs on.", "say: \"{{do again}}.\"")).value();
        QCOMPARE(halab::lab::wordAction({.verb = "again"}, exercise), "Press “Try this step again”");
        QVERIFY(exercise.check("stopped")->feedback.back().advisesRetry);
        QVERIFY(!exercise.check("stopped")->feedback.front().advisesRetry);
    }

    static void rejectsMalformedAction_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("complaint");
        const auto add = [](const char* text, const char* complaint) { QTest::newRow(text) << text << complaint; };
        add("{{do }}", "there is no action “”");
        add("{{do dance hook}}", "there is no action “dance”");
        add("{{do stop}}", "“stop” needs a node");
        add("{{do log}}", "“log” needs a node");
        add("{{do stop hooks}}", "this lab has no “hooks”");
        add("{{do machine.off a}}", "this lab has no “a”");
        add("{{do stop $nobody}}", "$nobody is not defined");
        add("{{do partition hook}}", "“partition” takes 2 arguments");
        add("{{do config.set hook}}", "use edit or flag");
        add("{{do again now}}", "takes no arguments");
        add("{{do play ask}}", "the ID of a step that has a button");
    }

    static void rejectsMalformedAction()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, complaint);
        const auto exercise = lt::load(labWithText(text));
        QVERIFY(!exercise);
        const auto error = QString::fromStdString(exercise.error().toString());
        QVERIFY2(error.contains("lab.yaml:21:") && error.contains(complaint), qPrintable(error));
        // A translation can contain the same, and is not rejected.
        const auto valid = lt::load(labWithText("text")).value();
        auto action = halab::lab::findTextActions(text.toStdString()).at(0);
        halab::lab::resolveActionVariables(action, [](const std::string&) { return std::nullopt; });
        QVERIFY(halab::lab::wordAction(action, valid).contains("…"));
    }
};

HALAB_TEST(ActionWordingTest, "action_wording")
#include "action_wording_test.moc"
