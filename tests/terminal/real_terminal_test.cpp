// Plays exercises 1, 2 and 6 in a real pseudo-terminal, over loopback, and reads the screen.

#include "base/text_wrap.h"
#include "support/real_time.h"
#include "terminal/tmux_terminal.h"

#include <QFile>
#include <QStandardPaths>

#define WAIT_FOR(text) QVERIFY2(m_terminal->waitFor(text), qPrintable(m_terminal->screen()))
#define WAIT_FOR_END(text) QVERIFY2(m_terminal->waitForEnd(text), qPrintable(m_terminal->screen()))

class RealTerminalTest : public QObject {
    Q_OBJECT

    std::unique_ptr<halab::test::TmuxTerminal> m_terminal;

    /// Starts `command`, and reports afterwards its exit code and whether the terminal's settings are as before.
    void start(const QString& command)
    {
        WAIT_FOR_END("shell$");
        // Otherwise a wait could end on the previous command's output, and the test would type too early.
        m_terminal->enter("PS1='shell$ '; clear; echo cleared");
        WAIT_FOR_END("cleared shell$");
        m_terminal->enter("s=$(stty -g); " + command + R"(; c=$?; [ "$s" = $(stty -g) ] && echo restored, $c)");
    }

    /// Presses Enter at each pause, until the step is done. Then goes on to the screen that contains `next`.
    void finishStep(const QString& next)
    {
        static const QRegularExpression done("Press Enter for the (next step|result)\\.\n(.*\n)*halab>$");
        const auto isDone = [&] {
            const auto screen = m_terminal->screen();
            if (screen.endsWith("continues)>")) { // unlike Enter, this cannot leave a step that passes meanwhile
                m_terminal->enter("wait 0s");
                (void)m_terminal->waitFor("> wait 0s");
            }
            return screen.section("Step ", -1).contains(done);
        };
        QVERIFY2(QTest::qWaitFor(isDone, halab::test::TmuxTerminal::timeoutMs), qPrintable(m_terminal->screen()));
        m_terminal->press("Enter");
        WAIT_FOR(next);
    }

    /// Types the number of the choice that starts with `text`.
    void choose(const QString& text)
    {
        m_terminal->enter("task");
        WAIT_FOR(") " + text);
        m_terminal->enter(QRegularExpression("(\\d)\\) " + text).match(m_terminal->screen()).captured(1));
    }

    void verifyNoRowIsWrapped(int columns, const QString& from)
    {
        const auto lines = m_terminal->allLines();
        const auto first = std::ranges::find_if(lines, [&](const QString& line) { return line.contains(from); });
        QVERIFY(first != lines.end());
        for (auto line = first; line != lines.end(); ++line)
            QVERIFY2(line->startsWith("halab") || halab::displayWidth(line->trimmed().toStdString()) <= columns,
                qPrintable(*line));
    }

private Q_SLOTS:
    static void initTestCase()
    {
        if (QStandardPaths::findExecutable("tmux").isEmpty())
            QSKIP("tmux is not installed");
    }
    void init() { m_terminal = std::make_unique<halab::test::TmuxTerminal>(); }
    void cleanup() { m_terminal.reset(); }

    void playsExerciseOneInTwoSittings()
    {
        start("halab run 1 --speed=5");
        WAIT_FOR("Type `silence alertmanager-2 alertname=InstanceDown 2h`");
        m_terminal->type("silence alertm\t2 wrong");
        WAIT_FOR_END("halab> silence alertmanager-2 wrong");
        m_terminal->press("C-c");
        WAIT_FOR_END("halab>");
        m_terminal->enter("silence alertmanager-2 alertname=InstanceDown 2h");
        finishStep("Step 2 of 4");
        m_terminal->press("C-c");
        WAIT_FOR_END("`halab run 1` continues at step 2. restored, 2 shell$");

        start("halab run 1 --speed=5");
        WAIT_FOR("Step 2 of 4");
        m_terminal->enter("!curl -s 127.0.0.1:9093/-/healthy; echo");
        WAIT_FOR("OK");
        m_terminal->enter("silences alertmanager-1");
        WAIT_FOR("[active]");
        choose("alertmanager-2 sent it");
        m_terminal->enter("play");
        finishStep("Step 3 of 4");
        m_terminal->enter("expire alertmanager-1");
        finishStep("Step 4 of 4");
        m_terminal->enter("play");
        finishStep("--part=goal` Next: `halab run 2` restored, 0");
        verifyNoRowIsWrapped(80, "Exercise 1");
    }

    void playsExerciseTwoWithOutputAndAResizeDuringInput()
    {
        start("halab run 2 --speed=2");
        WAIT_FOR("How many notifications");
        m_terminal->enter("3");
        WAIT_FOR("How many seconds");
        m_terminal->enter("8");
        finishStep("Step 2 of 4");
        m_terminal->enter("stop prometheus-2");
        m_terminal->type("typed meanwhile");
        WAIT_FOR_END("(paused; Enter continues)> typed meanwhile");
        QCOMPARE(m_terminal->allLines().filter("typed meanwhile").size(), 1);
        m_terminal->resize(50);
        m_terminal->type(", and more");
        WAIT_FOR("typed meanwhile, and");
        m_terminal->press("C-c");
        WAIT_FOR_END("continues)>");
        finishStep("How did the entry get");
        QVERIFY(m_terminal->allLines().join(u' ').contains("Result: 1. You said 3."));
        verifyNoRowIsWrapped(50, "Step 3 of 4");
        m_terminal->resize(80);
        choose("The sender copied");
        finishStep("Step 4 of 4");
        m_terminal->press("Up");
        m_terminal->press("Up");
        WAIT_FOR_END("halab> task");
        m_terminal->press("C-u");
        m_terminal->enter("start prometheus-2");
        finishStep("Passed: 100 of 100 points");
        WAIT_FOR("restored, 0");
    }

    void playsExerciseSixWithAnEditor()
    {
        QFile editor(m_terminal->filePath("editor.sh"));
        QVERIFY(editor.open(QIODevice::WriteOnly));
        editor.write(
            "printf 'Editing, type a label: '; read -r label\n"
            "sed -i \"/^alerting:/a\\\\  alert_relabel_configs: [{action: labeldrop, regex: $label}]\" \"$1\"\n");
        editor.close();
        start("EDITOR='sh editor.sh' halab run 6 --part=long --speed=5");
        WAIT_FOR("Step 1 of 5");
        choose("One alert");
        WAIT_FOR("How many notifications");
        m_terminal->enter("1");
        finishStep("Step 2 of 5");
        m_terminal->enter("stop app");
        finishStep("Step 3 of 5");
        m_terminal->enter("alerts alertmanager-1");
        WAIT_FOR(R"(replica="b")");
        choose("replica");
        choose("In prometheus.yml, below global");
        finishStep("Step 4 of 5");
        m_terminal->enter("start app");
        for (const QString node : {"prometheus-1", "prometheus-2"}) {
            m_terminal->enter("edit " + node);
            WAIT_FOR_END("Editing, type a label:");
            m_terminal->enter("replica");
            WAIT_FOR("`reload " + node + "` loads the file.");
        }
        m_terminal->enter("reload prometheus-1 prometheus-2");
        finishStep("Step 5 of 5");
        m_terminal->enter("stop app");
        finishStep("Passed: 100 of 100 points");
        WAIT_FOR("restored, 0");
        verifyNoRowIsWrapped(80, "Exercise 6");
    }

    void restoresTheTerminal_data()
    {
        QTest::addColumn<QString>("keys");
        QTest::addColumn<int>("code");
        QTest::newRow("quit") << "quit\n" << 2;
        QTest::newRow("Ctrl+D") << "\x04" << 2;
        QTest::newRow("Ctrl+Z") << "\x1a" << 148;
        QTest::newRow("Ctrl+backslash") << "\x1c" << 131;
        QTest::newRow("SIGTERM") << "!kill -TERM $PPID\n" << 2;
        QTest::newRow("a program that leaves the terminal raw") << "!stty raw -echo; kill -TERM $PPID\n" << 2;
    }

    void restoresTheTerminal()
    {
        QFETCH(const QString, keys);
        QFETCH(const int, code);
        // Unlike bash, this shell does not restore the terminal after a signal.
        WAIT_FOR_END("shell$");
        m_terminal->enter("ulimit -c 0; clear; exec env PS1='other shell$ ' dash");
        WAIT_FOR_END("other shell$");
        start("halab run 1 --runtime=simulated --speed=50");
        WAIT_FOR("Step 1 of 4");
        m_terminal->type(keys);
        WAIT_FOR(QStringLiteral("restored, %1").arg(code));
    }

    static void refusesAHugePaste_data()
    {
        QTest::addColumn<bool>("isBracketed");
        QTest::newRow("bracketed") << true;
        QTest::newRow("as keys") << false;
    }

    void refusesAHugePaste()
    {
        QFETCH(const bool, isBracketed);
        start("yes quit | head -c 300000 >paste; halab run 1 --runtime=simulated");
        WAIT_FOR("Step 1 of 4");
        WAIT_FOR_END("halab>");
        m_terminal->pasteFile("paste", isBracketed);
        WAIT_FOR("at most 16 KiB.");
        WAIT_FOR_END("halab>");
        m_terminal->enter("silence alertmanager-2 team='db ops");
        WAIT_FOR("A closing ' is missing.");
    }

    static void lastScreenHoldsTheAnswer_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QStringList>("parts");
        QTest::newRow("check") << "check monitoring"
                               << QStringList{"[alertmanager-not-told] List every Alertmanager", "1 error, ",
                                      "halab check --explain alertmanager-not-told"};
        QTest::newRow("drill") << "drill monitoring --shard=1/3"
                               << QStringList{"[notified:", "Helps: List every Alertmanager", "is enough to lose",
                                      "were simulated", "halab drill monitoring --save=findings"};
        QTest::newRow("pair") << "pair single >patch"
                              << QStringList{
                                     "run on one machine", "Grafana", "As a pair", "were simulated", "Add --apply"};
        QTest::newRow("export") << "export monitoring --output=out"
                                << QStringList{"If this fails", "were simulated", "Next: "};
    }
    void lastScreenHoldsTheAnswer()
    {
        QFETCH(const QString, command);
        QFETCH(const QStringList, parts);
        start(R"(cp -r "$HALAB_SOURCE_DIR"/docs/examples/* .; halab )" + command);
        QVERIFY(QTest::qWaitFor([&] { return m_terminal->screen().contains(QRegularExpression(R"(restored, \d)")); },
            5 * halab::test::TmuxTerminal::timeoutMs));
        for (const QString& part : parts)
            QVERIFY2(m_terminal->screen().simplified().contains(part), qPrintable(part + "\n" + m_terminal->screen()));
    }

    void helpAndErrorsFitTheTerminal()
    {
        start("halab --help; halab help run; halab check --explain single; halab list; halab check --json");
        WAIT_FOR("restored, 2");
        WAIT_FOR("did you mean 'labs'?");
        WAIT_FOR("did you mean '--format=json'?");
        verifyNoRowIsWrapped(80, "usage: halab [LAB]");
    }

    void demoAndSolutionFitANarrowTerminal()
    {
        m_terminal->resize(60);
        start("halab run 2 --demo && halab run 1 --solve --timing=classroom --speed=5");
        WAIT_FOR("restored, 0");
        verifyNoRowIsWrapped(60, "plays itself");
    }
};

HALAB_REAL_TIME_TEST(RealTerminalTest, "real_terminal")
#include "real_terminal_test.moc"
