// Tests the ways to inject faults: typed into `halab run`, from a script, and from the window's menus.

#include "gui/kit/widgets/wrap_label.h"
#include "gui/shell/menus/fault_menu.h"
#include "lab/zoned_pair.h"
#include "screenshots.h"
#include "support/registry.h"
#include "waiting.h"

#include <QDialog>
#include <QFile>
#include <QLineEdit>
#include <QMenu>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

class FaultCommandsTest : public QObject {
    Q_OBJECT

    void write(const QString& name, const QByteArray& text) const
    {
        QFile file(m_folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }

    /// Runs `halab run` with `input` on stdin. Returns stdout and stderr, followed by "exit <code>".
    QString runLab(const QStringList& arguments, const QByteArray& input = {}) const
    {
        QProcess program;
        program.setWorkingDirectory(m_folder.path());
        program.setProcessChannelMode(QProcess::MergedChannels);
        program.start(
            qEnvironmentVariable("HALAB_BIN_DIR") + "/halab", QStringList{"run", "--runtime=simulated"} + arguments);
        program.write(input);
        program.closeWriteChannel();
        program.waitForFinished(halab::test::waitTimeoutMs);
        return QString::fromUtf8(program.readAll()) + "exit " + QString::number(program.exitCode());
    }

    static QString entriesOf(const QMenu* menu)
    {
        QStringList out;
        for (const auto* action : menu ? menu->actions() : QList<QAction*>())
            out << action->objectName();
        return out.join(", ");
    }

    QTemporaryDir m_folder;

private Q_SLOTS:
    void initTestCase()
    {
        for (const auto& [path, text] : halab::test::pair::labFiles())
            write(QString::fromStdString(path), QByteArray::fromStdString(text));
    }

    void executesScriptCommands_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("expectedOutput");
        QTest::addColumn<int>("code");
        const auto addRow = [](const char* script, const char* prints, int code) {
            QTest::newRow(script) << script << prints << code;
        };
        addRow("# a note;;wait 9s;machine.off a;fire X team=\"db ops\";wait 20s",
            "receives a firing notification from am-2: X", 0);
        addRow("fire X;wait 20s;resolve X;wait 2m", "receives a resolved notification from am-1", 0);
        addRow("wait 5m;kill am-1", "05:01.0  am-1 is killed by you", 0);
        addRow("stop am-1;wipe am-1;start am-1;wait 9s", "am-1 is ready", 0);
        addRow("wait 1s;machine.off z;kill am-1", "script:2: there is no machine “z”", 2);
        addRow("block.port am-1 am-2", "Write it so: block.port NODE NODE PORT.", 2);
        addRow("wait soon", "wait needs a duration", 2);
        addRow("show am-1", "--cluster.peer-timeout=3s", 0);
        addRow("set am-1 am.yml route.group_wait 7s;show am-1 /etc/am.yml", "group_wait: 7s", 0);
        addRow("edit am-1 am.yml lab.yaml;show am-1 am.yml", "title: A placed pair", 0);
        addRow("edit am-1 am.yml nowhere.yml", "nowhere.yml", 2);
        addRow("show am-1 other.yml", "am-1 has no file “other.yml”. It has: /etc/am.yml.", 2);
        addRow("set am-1 am.yml", "Write it so: set NODE FILE PATH VALUE.", 2);
        addRow("flag am-1 --cluster.peer-timeout=7s;show am-1", "--cluster.peer-timeout=7s", 0);
        addRow("flag am-1 cluster.peer-timeout", "Write it so: flag NODE NAME=VALUE", 2);
        addRow("flag am-1 no.such=1", "no.such", 2);
        addRow("log am-1", "gossip", 0);
        addRow("log nobody", "There is no node “nobody”", 2);
        addRow("machine.drain a", "needs a running node of the kind kubernetes", 2);
        addRow("fire X team", "Write it so: fire NAME", 2);
        addRow("resolve X", "No alert “X”", 2);
        addRow("dance", "There is no command “dance”", 2);
    }

    void executesScriptCommands()
    {
        QFETCH(const QString, script);
        QFETCH(const QString, expectedOutput);
        QFETCH(const int, code);
        write("script", script.toUtf8().replace(';', '\n'));
        const auto out = runLab({m_folder.path(), "--script=script"});
        QVERIFY2(out.contains(expectedOutput) && out.endsWith("exit " + QString::number(code)), qPrintable(out));
    }

    /// Typed faults are recorded, so they are still in effect when the recording is resumed. A mistyped command does
    /// not end the run.
    void typedCommandsAreRecorded()
    {
        const auto firstOutput =
            runLab({m_folder.path(), "--record=run.halab"}, "dance\nzone.off west\nreceiver.fail pager 429\nwait 9s\n");
        QVERIFY2(firstOutput.endsWith("exit 0"), qPrintable(firstOutput));
        const auto resumedOutput = runLab({"run.halab"}, "start am-2\nfire X\nwait 20s");
        QVERIFY2(resumedOutput.contains("which is off") && resumedOutput.contains("with the status 429"),
            qPrintable(resumedOutput));
    }

    /// Plays a whole exercise with commands from stdin. Each command waits for the previous command to finish, even for
    /// `again`, which restarts the run.
    void playsExerciseFromStandardInput()
    {
        const auto out =
            runLab({qEnvironmentVariable("HALAB_SOURCE_DIR") + "/labs/lose-one-prometheus", "--timing=classroom"},
                "solve\nstop prometheus-1\nagain\nwait 1s\n" + QByteArray("solve\n").repeated(20));
        QVERIFY2(
            out.contains("> wait 1s") && out.contains("Score ") && !out.contains("not be judged"), qPrintable(out));
    }

    void proposesThePortThatTheLinkUses()
    {
        const auto session = halab::test::pair::openSession({.runtime = "simulated", .headless = true});
        QVERIFY(session);
        for (const auto& [other, port] : {std::pair{"am-2", "9094"}, {"pager", "8080"}}) {
            QWidget page;
            const auto* menu = halab::app::makeLinkMenu((*session)->snapshot(), other, "am-1", &page, {});
            menu->findChild<QAction*>("Block a port")->trigger();
            QCOMPARE(page.findChild<QLineEdit*>("faultValue")->text(), port);
        }
    }

    void menusOfferOnlyApplicableFaults()
    {
        const auto session = halab::test::pair::openSession({.runtime = "simulated", .headless = true});
        QVERIFY(session);
        QWidget page;
        const auto perform = [&](const halab::lab::LabCommand& command) {
            QVERIFY((*session)->perform(command, halab::lab::Actor::Student));
        };
        const auto menuOf = [&](const char* node, const char* submenu) {
            return halab::app::makeNodeMenu((*session)->snapshot(), node, &page, perform)->findChild<QMenu*>(submenu);
        };
        QCOMPARE(entriesOf(menuOf("am-1", "moreFaults")), "Restart with a new address, Restart slowly, Set clock");
        QCOMPARE(entriesOf(menuOf("am-1", "ownMachine")), "Switch off, Cut off");
        menuOf("am-1", "ownMachine")->actions().front()->trigger();
        QCOMPARE(entriesOf(menuOf("am-1", "ownMachine")), "Switch on, Cut off");
        QCOMPARE(entriesOf(menuOf("am-1", "ownZone")), "Switch off, Switch on, Cut off");
        QCOMPARE(entriesOf(menuOf("am-1", "moreFaults")), "Set clock");
        perform({.fault = "skew", .node = "am-1", .otherNode = {}, .duration = std::chrono::seconds{-10}});
        menuOf("am-1", "moreFaults")->findChild<QAction*>("Set clock")->trigger();
        QCOMPARE(page.findChild<QLineEdit*>("faultValue")->text(), "-10s");
        delete page.findChild<QDialog*>("faultDialog");

        menuOf("pager", "moreFaults")->findChild<QAction*>("Refuse notifications")->trigger();
        auto* dialog = page.findChild<QDialog*>("faultDialog");
        QVERIFY(dialog);
        auto* field = dialog->findChild<QLineEdit*>("faultValue");
        field->setText("200");
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(dialog->findChild<halab::app::WrapLabel*>("faultProblem")->text().contains("from 400 to 599"));
        halab::test::saveScreenshot(*dialog, "fault-dialog");
        field->setText("429");
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE((*session)->snapshot().nodes.back().receiverFault, std::string("answers 429"));
        QVERIFY(entriesOf(menuOf("pager", "moreFaults")).contains("Answer normally"));
    }
};

HALAB_TEST(FaultCommandsTest, "fault_commands")
#include "fault_commands_test.moc"
