// Tests share links in the main window: previewing and copying a link, and opening it in another window. A run opened
// from a link never counts as progress.

#include "app/clipped.h"
#include "app/foreign_lab.h"
#include "app/lab_window.h"
#include "app/own_cluster_files.h"
#include "classroom/code.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/sharing/link_dialog.h"
#include "gui/shell/lab_drill.h"
#include "gui/shell/links.h"
#include "gui/teach/classroom/class_desk.h"
#include "gui/teach/classroom/class_seat.h"
#include "gui/views/timeline/time_line.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/recordings/recording_page.h"
#include "lab/journal/repeat.h"
#include "share/link_text.h"
#include "support/registry.h"
#include "support/sample_links.h"

#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>

using namespace halab;
using namespace halab::app;

class SharingTest : public QObject {
    Q_OBJECT

    MainWindow& window() { return m_lab->window(); }
    template <class T = QWidget> T* find(const char* name) { return m_student->find<T>(QString::fromLatin1(name)); }
    QString textOf(const char* label)
    {
        const auto* found = find<WrapLabel>(label);
        return found ? found->text() : QString();
    }
    bool says(const char* label, const char* part)
    {
        return m_student->waitFor([&] { return textOf(label).contains(QString::fromUtf8(part)); });
    }
    /// Waits for a message box, closes it and returns its text. Returns an empty string if none appears.
    QString told()
    {
        QMessageBox* box = nullptr;
        if (!m_student->waitFor([&] { return (box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())); }))
            return {};
        box->close();
        return box->text();
    }

    void choose(const char* box, const char* begin)
    {
        auto* choices = find<QComboBox>(box);
        const int index = choices->findText(QString::fromUtf8(begin), Qt::MatchStartsWith);
        QVERIFY2(index >= 0, begin);
        choices->setCurrentIndex(index);
    }
    bool isMade() { return says("linkSays", "characters"); }
    QString copied()
    {
        if (!isMade())
            return {};
        m_student->click(find("linkCopy"));
        m_student->click(find("linkClose"));
        return QGuiApplication::clipboard()->text();
    }
    /// Saves a screenshot of the link dialog as `name` and verifies that nothing in it is clipped.
    void picture(const QString& name)
    {
        test::comeToRest();
        test::saveScreenshot(*find("linkDialog"), name);
        QCOMPARE(test::clipped(*find("linkDialog")), QStringList());
    }
    /// Opens `link` in a new window with fresh settings. Returns true if the run was reproduced exactly.
    bool opens(const QString& link)
    {
        cleanup();
        init();
        window().links().open(link);
        return says("linkState", "The run is the same") && (!window().isInLab() || hasArrived());
    }
    bool hasArrived()
    {
        return m_student->waitFor(
            [&] { return m_student->snapshot() && !m_student->snapshot()->guide.isCatchingUp(); });
    }
    std::pair<lab::journal::Journal, lab::journal::Place> run()
    {
        std::optional<std::pair<lab::journal::Journal, lab::journal::Place>> out;
        window().controller().journal(this, [&](const auto& journal, const auto& now) { out.emplace(journal, now); });
        return m_student->waitFor([&] { return out.has_value(); }) ? *out : decltype(out)::value_type();
    }
    static QVariantMap settings()
    {
        const QSettings all;
        QVariantMap out;
        for (const auto& key : all.allKeys())
            out[key] = all.value(key);
        return out;
    }
    // Opens the sample HA pair as a user's cluster, with `extraRules` appended to its rule file.
    void openPair(const std::string& more = {})
    {
        auto files = test::drilledPair();
        files["conf/rules.yml"] += more;
        for (const auto& [name, text] : files)
            m_files.write(QString::fromStdString(name), QByteArray::fromStdString(text));
        window().labs().openCluster(openedCluster({m_files.path()}).value());
        QVERIFY(hasArrived());
    }
    /// Returns the URL fragment of a link to `step` of the silence-sync lab.
    static QString stepLink(const char* step)
    {
        return QString::fromStdString(
            test::madeLink(links::stepDraft(test::courseLab("silence-sync"), 0, step)).fragment);
    }

    test::OwnFolder m_files;
    std::unique_ptr<test::LabWindow> m_lab;
    std::unique_ptr<test::Student> m_student;

private Q_SLOTS:
    void init()
    {
        test::LabWindow::useOwnSettings();
        m_lab = std::make_unique<test::LabWindow>(QSize(1366, 768));
        m_student = std::make_unique<test::Student>(window());
    }
    void cleanup()
    {
        m_student.reset();
        m_lab.reset();
    }

    void aMomentComesBackExactlyAndGoesOn()
    {
        m_lab->open("silence-sync");
        m_student->clickNode("alertmanager-2");
        QVERIFY(m_student->getsStepSolved());
        window().controller().perform({.fault = "stop", .node = "alertmanager-1", .other = {}});
        window().controller().setPaused(true);
        m_student->rest();
        const auto [journal, there] = run();
        window().links().copy();
        QVERIFY(isMade());
        QVERIFY(find<QComboBox>("linkKinds")->currentText().startsWith("Step 2"));
        QVERIFY(textOf("linkSays").contains("Without the address") && !find("linkFrame")->isEnabled());
        find<QLineEdit>("linkAddress")->setText("lab.example");
        QVERIFY(textOf("linkSays").contains("The address is not used"));
        find<QLineEdit>("linkAddress")->setText("https://lab.example/a\"b/#old");
        choose("linkKinds", "This moment");
        QVERIFY(isMade() && find<QPlainTextEdit>("linkText")->toPlainText().contains("stop  node=alertmanager-1"));
        picture("link-moment");
        m_student->click(find("linkFrame"));
        QVERIFY(QGuiApplication::clipboard()->text().startsWith(
            "<iframe src=\"https://lab.example/a&quot;b/?embed#halab1-"));
        const auto link = copied();
        QVERIFY(link.startsWith("https://lab.example/a\"b/#halab1-"));
        QCOMPARE(QSettings().value("links/page").toString(), "https://lab.example/a\"b/");

        const auto again = repeat(journal, there, {.labFolder = test::labsOfLinks() + "/silence-sync"});
        QCOMPARE(links::readLink(link.toStdString()).value().digest, again.value()->world().trace().digest());

        QVERIFY(opens(link) && window().controller().isPaused());
        QCOMPARE(m_student->snapshot()->now - m_student->snapshot()->startedAt, there.at);
        QCOMPARE(m_student->step(), "look");
        m_lab->pictures("link-opened");
        window().controller().setPaused(false);
        QVERIFY(m_student->waitFor([&, at = there.at] { return run().second.at > at; }));
        m_student->click(find("linkDismiss"));
        QCOMPARE(textOf("linkState"), "Opened from a link. Nothing here is saved or counted.");
        window().goHome();
        QVERIFY(textOf("linkState").isEmpty());
    }

    void aFinishedLinkCountsForNobodyAndStaysSimulated()
    {
        ClassDesk desk;
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {.lab = "silence-sync", .timing = "classroom", .step = 0},
            test::labsOfLinks() + "/silence-sync"));
        window().teaching().seat()->join(*classroom::placeOf(desk.address().toString()), "Anna");
        const auto progress = [&] {
            return desk.roster().seats().empty() ? classroom::Progress()
                                                 : desk.roster().seats().begin()->second.progress;
        };
        QVERIFY(m_student->hurryUntil([&] { return progress().lab == "silence-sync" && progress().step == 0; }));
        m_lab->useLoopback();
        const auto before = settings();
        window().links().open(stepLink("verify"));
        QVERIFY(m_student->reaches("verify") && hasArrived());
        m_student->solveStep();
        QVERIFY2(m_student->hurryUntil([&] { return m_student->snapshot()->guide.finished; }), m_student->story());
        m_lab->picture("link-finished");
        m_lab->page().changeWorld("loopback");
        QVERIFY(hasArrived() && m_student->snapshot()->runtime == "simulated");
        QCOMPARE(settings(), before);
        QCOMPARE(progress().step, 0);
    }

    void aClusterTravelsWithoutSecrets()
    {
        window().resize(390, 760);
        openPair();
        window().controller().addNode(lab::NodeKind::Alertmanager, this, [](const QString&) {});
        window().links().copy();
        QVERIFY(isMade() && textOf("linkRemains").contains("Host names"));
        QVERIFY(find<QPlainTextEdit>("linkText")->toPlainText().contains("alertmanager.yml, line 4: url"));
        picture("link-cluster-phone");
        choose("linkParts", "File lab.yaml");
        QVERIFY(find<QPlainTextEdit>("linkText")->toPlainText().contains("alertmanager-3"));
        const auto link = copied();
        for (const auto& [path, text] : links::readLink(link.toStdString()).value_or(links::Link()).files)
            QVERIFY2(text.find("s3cr3t") == std::string::npos, path.c_str());

        cleanup();
        init();
        const auto before = settings();
        m_files.write("any name", link.toUtf8());
        window().files().open({m_files.path() + "/any name"});
        QFile::remove(m_files.path() + "/any name");
        QVERIFY(says("linkState", "The run is the same") && hasArrived());
        QVERIFY(m_lab->page().cluster()->isCluster() && !window().controller().isPaused());
        QVERIFY(std::ranges::count(m_student->snapshot()->nodes, "alertmanager-3", &lab::NodeView::name) == 1);
        m_lab->picture("link-cluster");
        QCOMPARE(settings(), before);
    }

    void whatIsTooLargeBecomesAFile()
    {
        std::string rules;
        for (int i = 0; i < 4000; ++i)
            rules += "      a" + std::to_string(i) + ": n" +
                std::to_string(qHash(QString::number(i), 1)).substr(0, 15) + "\n";
        openPair("    annotations:\n" + rules);
        window().links().copy();
        QVERIFY(isMade() && textOf("linkSays").contains("too many for a link"));
        QVERIFY(!find("linkCopy")->isEnabled() && find("linkSave")->isEnabled());
        QVERIFY(opens(find<LinkDialog>("linkDialog")->text()));
    }

    void aFindingIsWatchedAsTheLinkTellsIt()
    {
        auto& drill = *window().drill().page();
        drill.setOptions({.kinds = {lab::drill::Failure::Kind::Kill}, .names = {"alertmanager-1"}, .isBrief = true});
        openPair();
        window().drill().show();
        QVERIFY(m_student->waitFor([&] { return drill.news().isOver; }));
        const auto finding = drill.news().drilled.report.findings.at(0);
        m_student->click(find("drillLink"));
        QVERIFY(opens(copied()));
        const auto before = settings();
        QVERIFY(textOf("linkState").contains("has not judged its finding again. The link says: “When alertmanager-1"));
        auto* rewind = window().runs().page()->panes()->rewind();
        QCOMPARE(rewind->playhead().moment() - rewind->playhead().start(), finding.storyBegins);
        QCOMPARE(std::size_t(window().findChildren<QWidget*>("storyMoment").size()), finding.story.size());
        m_lab->picture("link-finding");
        Q_EMIT rewind->timeLine()->goOnWanted();
        QVERIFY(window().isInLab() && hasArrived() && textOf("linkState").startsWith("Opened from a link"));
        QCOMPARE(run().second.at, finding.storyBegins);
        QCOMPARE(settings(), before);
    }

    void aRecordingOffersItsMomentAndRealSocketsDoNot()
    {
        m_lab->open("silence-sync");
        QByteArray file;
        window().controller().recording(this, [&](const QByteArray& bytes) { file = bytes; });
        QVERIFY(m_student->waitFor([&] { return !file.isEmpty(); }));
        const test::OwnFolder folder;
        folder.write("run.halab", file);
        window().runs().open(folder.path() + "/run.halab");
        auto& playhead = window().runs().page()->panes()->rewind()->playhead();
        playhead.goTo(playhead.start() + std::chrono::milliseconds{300});
        window().links().copy();
        QVERIFY(opens(copied()));
        QCOMPARE(run().second.at, std::chrono::milliseconds{300});

        m_lab->useLoopback();
        window().openLab("silence-sync", "classroom");
        QVERIFY(hasArrived() && textOf("linkState").isEmpty());
        window().links().copy();
        QVERIFY(isMade() && textOf("linkLack").contains("not simulated"));
        QCOMPARE(find<QComboBox>("linkKinds")->count(), 4);
    }

    void aBadLinkLeavesTheLabAlone()
    {
        m_lab->open("silence-sync");
        const auto link = stepLink("look");
        window().links().open(link.chopped(5));
        QVERIFY(told().startsWith("The link is incomplete"));
        window().links().open(link);
        m_student->click(find("linkCancel"));
        QVERIFY(textOf("linkState").isEmpty());
        auto other = links::readLink(link.toStdString()).value();
        other.journal.lab = "of-tomorrow";
        window().links().open(QString::fromStdString(links::fragmentOf(other)));
        QVERIFY(told().contains("of-tomorrow") && m_student->step() == "create");

        other = links::readLink(link.toStdString()).value();
        ++other.digest;
        window().links().choose();
        auto* field = find("pasteLink")->findChild<QPlainTextEdit*>();
        field->setPlainText("hello");
        m_student->click(find("open"));
        QVERIFY(textOf("pasteSays").startsWith("This is not a link"));
        test::saveScreenshot(*find("pasteLink"), "link-paste");
        field->setPlainText(QString::fromStdString(links::fragmentOf(other)).insert(70, "\n"));
        m_student->click(find("open"));
        QVERIFY(says("linkState", "The run differs") && m_student->reaches("look"));
    }

    void itsTextsStayText()
    {
        auto link = links::readLink(stepLink("create").toStdString()).value();
        link.kind = links::Kind::Finding;
        link.finding.headline = test::foreignText.toStdString();
        window().links().open(QString::fromStdString(links::fragmentOf(link)));
        QVERIFY(says("linkState", "The link says") && textOf("linkState").contains(test::foreignShown));
        QCOMPARE(find<WrapLabel>("linkState")->textFormat(), Qt::PlainText);
    }
};

HALAB_TEST(SharingTest, "sharing")

#include "sharing_test.moc"
