// Tests share links in the main window: previewing and copying a link, and opening it in another window. A run opened
// from a link never counts as progress.

#include "app/course/untrusted_lab.h"
#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "classroom/join_code.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/sharing/link_dialog.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/opening/link_controller.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/student/student_session.h"
#include "gui/views/time_controls/time_controls.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/recordings/recording_page.h"
#include "lab/journal/replay.h"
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
    QString labelText(const char* label)
    {
        const auto* found = find<WrapLabel>(label);
        return found ? found->text() : QString();
    }
    bool waitForLabelText(const char* label, const char* part)
    {
        return m_student->waitFor([&] { return labelText(label).contains(QString::fromUtf8(part)); });
    }
    /// Waits for a message box, closes it and returns its text. Returns an empty string if none appears.
    QString takeMessageBoxText()
    {
        QMessageBox* box = nullptr;
        if (!m_student->waitFor([&] { return (box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())); }))
            return {};
        box->close();
        return box->text();
    }

    void selectComboItem(const char* box, const char* prefix)
    {
        auto* choices = find<QComboBox>(box);
        const int index = choices->findText(QString::fromUtf8(prefix), Qt::MatchStartsWith);
        QVERIFY2(index >= 0, prefix);
        choices->setCurrentIndex(index);
    }
    bool waitForLink() { return waitForLabelText("linkSays", "characters"); }
    QString copyLinkAndClose()
    {
        if (!waitForLink())
            return {};
        m_student->click(find("linkCopy"));
        m_student->click(find("linkClose"));
        return QGuiApplication::clipboard()->text();
    }
    /// Saves a screenshot of the link dialog as `name` and verifies that nothing in it is clipped.
    void checkDialogLayout(const QString& name)
    {
        test::waitForStableLayout();
        test::saveScreenshot(*find("linkDialog"), name);
        QCOMPARE(test::findClippedWidgets(*find("linkDialog")), QStringList());
    }
    /// Opens `link` in a new window with fresh settings. Returns true if the window reports that the replayed run
    /// matches the link.
    bool openInNewWindow(const QString& link)
    {
        cleanup();
        init();
        window().links().open(link);
        return waitForLabelText("linkState", "The run is the same") && (!window().isInLab() || waitUntilCaughtUp());
    }
    bool waitUntilCaughtUp()
    {
        return m_student->waitFor(
            [&] { return m_student->snapshot() && !m_student->snapshot()->guide.isCatchingUp(); });
    }
    std::pair<lab::journal::Journal, lab::journal::JournalPosition> journalAndPosition()
    {
        std::optional<std::pair<lab::journal::Journal, lab::journal::JournalPosition>> out;
        window().controller().fetchJournal(
            this, [&](const auto& journal, const auto& now) { out.emplace(journal, now); });
        return m_student->waitFor([&] { return out.has_value(); }) ? *out : decltype(out)::value_type();
    }
    static QVariantMap allSettings()
    {
        const QSettings stored;
        QVariantMap out;
        for (const auto& key : stored.allKeys())
            out[key] = stored.value(key);
        return out;
    }
    // Opens the sample HA pair as a user's cluster, with `extraRules` appended to its rule file.
    void openHaPair(const std::string& extraRules = {})
    {
        auto files = test::flawedPairFiles();
        files["conf/rules.yml"] += extraRules;
        for (const auto& [name, text] : files)
            m_files.write(QString::fromStdString(name), QByteArray::fromStdString(text));
        window().labOpener().openCluster(clusterFromFiles({m_files.path()}).value());
        QVERIFY(waitUntilCaughtUp());
    }
    /// Returns the URL fragment of a link to `step` of the silence-sync lab.
    static QString stepLink(const char* step)
    {
        return QString::fromStdString(
            test::makeLinkOrAbort(share::makeStepDraft(test::recordedCourseLab("silence-sync"), 0, step)).fragment);
    }

    test::UserConfigFolder m_files;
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

    void momentLinkRestoresRunAndResumes()
    {
        m_lab->open("silence-sync");
        m_student->clickNode("alertmanager-2");
        QVERIFY(m_student->getsStepSolved());
        window().controller().perform({.fault = "stop", .node = "alertmanager-1", .otherNode = {}});
        window().controller().setPaused(true);
        m_student->rest();
        const auto [journal, position] = journalAndPosition();
        window().links().copy();
        QVERIFY(waitForLink());
        QVERIFY(find<QComboBox>("linkKinds")->currentText().startsWith("Step 2"));
        QVERIFY(labelText("linkSays").contains("Without the address") && !find("linkFrame")->isEnabled());
        find<QLineEdit>("linkAddress")->setText("lab.example");
        QVERIFY(labelText("linkSays").contains("The address is not used"));
        find<QLineEdit>("linkAddress")->setText("https://lab.example/a\"b/#old");
        selectComboItem("linkKinds", "This moment");
        QVERIFY(waitForLink() && find<QPlainTextEdit>("linkText")->toPlainText().contains("stop  node=alertmanager-1"));
        checkDialogLayout("link-moment");
        m_student->click(find("linkFrame"));
        QVERIFY(QGuiApplication::clipboard()->text().startsWith(
            "<iframe src=\"https://lab.example/a&quot;b/?embed#halab1-"));
        const auto link = copyLinkAndClose();
        QVERIFY(link.startsWith("https://lab.example/a\"b/#halab1-"));
        QCOMPARE(QSettings().value("links/page").toString(), "https://lab.example/a\"b/");

        const auto replayed = replay(journal, position, {.labFolder = test::sampleLinkLabsDir() + "/silence-sync"});
        QCOMPARE(share::decodeLink(link.toStdString()).value().traceDigest, replayed.value()->world().trace().digest());

        QVERIFY(openInNewWindow(link) && window().controller().isPaused());
        QCOMPARE(m_student->snapshot()->now - m_student->snapshot()->startedAt, position.at);
        QCOMPARE(m_student->step(), "look");
        m_lab->pictures("link-opened");
        window().controller().setPaused(false);
        QVERIFY(m_student->waitFor([&, at = position.at] { return journalAndPosition().second.at > at; }));
        m_student->click(find("linkDismiss"));
        QCOMPARE(labelText("linkState"), "Opened from a link. Nothing here is saved or counted.");
        window().goHome();
        QVERIFY(labelText("linkState").isEmpty());
    }

    void linkedRunRecordsNoProgressAndStaysSimulated()
    {
        ClassHost desk;
        QVERIFY(desk.open({IpAddress::v4(127, 0, 0, 1), 0}, {.lab = "silence-sync", .timing = "classroom", .step = 0},
            test::sampleLinkLabsDir() + "/silence-sync"));
        window().teaching().studentSession()->join(*classroom::parseClassAddress(desk.address().toString()), "Anna");
        const auto progress = [&] {
            return desk.roster().seats().empty() ? classroom::StudentProgress()
                                                 : desk.roster().seats().begin()->second.progress;
        };
        QVERIFY(m_student->hurryUntil([&] { return progress().lab == "silence-sync" && progress().step == 0; }));
        m_lab->useLoopback();
        const auto before = allSettings();
        window().links().open(stepLink("verify"));
        QVERIFY(m_student->reaches("verify") && waitUntilCaughtUp());
        m_student->solveStep();
        QVERIFY2(m_student->hurryUntil([&] { return m_student->snapshot()->guide.finished; }), m_student->story());
        m_lab->picture("link-finished");
        m_lab->page().changeWorld("loopback");
        QVERIFY(waitUntilCaughtUp() && m_student->snapshot()->runtime == "simulated");
        QCOMPARE(allSettings(), before);
        QCOMPARE(progress().step, 0);
    }

    void clusterLinkOmitsSecrets()
    {
        window().resize(390, 760);
        openHaPair();
        window().controller().redesign(
            {.verb = lab::DesignEdit::addNode, .name = "alertmanager"}, this, [](const auto&) {});
        window().links().copy();
        QVERIFY(waitForLink() && labelText("linkRemains").contains("Host names"));
        QVERIFY(find<QPlainTextEdit>("linkText")->toPlainText().contains("alertmanager.yml, line 4: url"));
        checkDialogLayout("link-cluster-phone");
        selectComboItem("linkParts", "File lab.yaml");
        QVERIFY(find<QPlainTextEdit>("linkText")->toPlainText().contains("alertmanager-3"));
        const auto link = copyLinkAndClose();
        for (const auto& [path, text] : share::decodeLink(link.toStdString()).value_or(share::ShareLink()).files)
            QVERIFY2(!text.contains("s3cr3t"), path.c_str());

        cleanup();
        init();
        const auto before = allSettings();
        m_files.write("any name", link.toUtf8());
        window().fileOpener().open({m_files.path() + "/any name"});
        QFile::remove(m_files.path() + "/any name");
        QVERIFY(waitForLabelText("linkState", "The run is the same") && waitUntilCaughtUp());
        QVERIFY(m_lab->page().cluster()->isCluster() && !window().controller().isPaused());
        QVERIFY(std::ranges::count(m_student->snapshot()->nodes, "alertmanager-3", &lab::NodeView::name) == 1);
        m_lab->picture("link-cluster");
        QCOMPARE(allSettings(), before);
    }

    void offersFileWhenLinkIsTooLong()
    {
        std::string rules;
        for (int i = 0; i < 4000; ++i)
            rules += "      a" + std::to_string(i) + ": n" +
                std::to_string(qHash(QString::number(i), 1)).substr(0, 15) + "\n";
        openHaPair("    annotations:\n" + rules);
        window().links().copy();
        QVERIFY(waitForLink() && labelText("linkSays").contains("too many for a link"));
        QVERIFY(!find("linkCopy")->isEnabled() && find("linkSave")->isEnabled());
        QVERIFY(openInNewWindow(find<LinkDialog>("linkDialog")->text()));
    }

    void findingLinkReplaysWithoutReevaluating()
    {
        auto& drill = *window().drill().page();
        drill.setOptions(
            {.kinds = {drill::DrillFailure::Kind::Kill}, .targetNames = {"alertmanager-1"}, .isBrief = true});
        openHaPair();
        window().drill().show();
        QVERIFY(m_student->waitFor([&] { return drill.lastUpdate().isFinished; }));
        const auto finding = drill.lastUpdate().result.report.findings.at(0);
        m_student->click(find("drillLink"));
        QVERIFY(openInNewWindow(copyLinkAndClose()));
        const auto before = allSettings();
        QVERIFY(
            labelText("linkState").contains("has not judged its finding again. The link says: “When alertmanager-1"));
        auto* rewind = window().runFiles().page()->panes()->rewind();
        QCOMPARE(rewind->playhead().moment() - rewind->playhead().labStart(), finding.storyStart);
        QCOMPARE(std::size_t(window().findChildren<QWidget*>("storyMoment").size()), finding.story.size());
        m_lab->picture("link-finding");
        Q_EMIT rewind->timeControls()->branchRequested();
        QVERIFY(window().isInLab() && waitUntilCaughtUp() && labelText("linkState").startsWith("Opened from a link"));
        QCOMPARE(journalAndPosition().second.at, finding.storyStart);
        QCOMPARE(allSettings(), before);
    }

    void offersMomentLinkForRecordingButNotForLoopbackRun()
    {
        m_lab->open("silence-sync");
        QByteArray file;
        window().controller().fetchRecording(this, [&](const QByteArray& bytes) { file = bytes; });
        QVERIFY(m_student->waitFor([&] { return !file.isEmpty(); }));
        const test::UserConfigFolder folder;
        folder.write("run.halab", file);
        window().runFiles().open(folder.path() + "/run.halab");
        auto& playhead = window().runFiles().page()->panes()->rewind()->playhead();
        playhead.goTo(playhead.labStart() + std::chrono::milliseconds{300});
        window().links().copy();
        QVERIFY(openInNewWindow(copyLinkAndClose()));
        QCOMPARE(journalAndPosition().second.at, std::chrono::milliseconds{300});

        m_lab->useLoopback();
        window().openLab("silence-sync", "classroom");
        QVERIFY(waitUntilCaughtUp() && labelText("linkState").isEmpty());
        window().links().copy();
        QVERIFY(waitForLink() && labelText("linkLack").contains("not simulated"));
        QCOMPARE(find<QComboBox>("linkKinds")->count(), 4);
    }

    void invalidLinkLeavesOpenLabUnchanged()
    {
        m_lab->open("silence-sync");
        const auto link = stepLink("look");
        window().links().open(link.chopped(5));
        QVERIFY(takeMessageBoxText().startsWith("The link is incomplete"));
        window().links().open(link);
        m_student->click(find("linkCancel"));
        QVERIFY(labelText("linkState").isEmpty());
        auto modified = share::decodeLink(link.toStdString()).value();
        modified.journal.lab = "of-tomorrow";
        window().links().open(QString::fromStdString(share::encodeLink(modified)));
        QVERIFY(takeMessageBoxText().contains("of-tomorrow") && m_student->step() == "create");

        modified = share::decodeLink(link.toStdString()).value();
        ++modified.traceDigest;
        window().links().promptForLink();
        auto* field = find("pasteLink")->findChild<QPlainTextEdit*>();
        field->setPlainText("hello");
        m_student->click(find("open"));
        QVERIFY(labelText("pasteSays").startsWith("This is not a link"));
        test::saveScreenshot(*find("pasteLink"), "link-paste");
        field->setPlainText(QString::fromStdString(share::encodeLink(modified)).insert(70, "\n"));
        m_student->click(find("open"));
        QVERIFY(waitForLabelText("linkState", "The exercise opens at the step") && m_student->reaches("look"));
    }

    void showsLinkContentAsPlainText()
    {
        auto link = share::decodeLink(stepLink("create").toStdString()).value();
        link.kind = share::ShareLinkKind::Finding;
        link.finding.headline = test::untrustedText.toStdString();
        window().links().open(QString::fromStdString(share::encodeLink(link)));
        QVERIFY(waitForLabelText("linkState", "The link says") &&
            labelText("linkState").contains(test::sanitizedUntrustedText));
        QCOMPARE(find<WrapLabel>("linkState")->textFormat(), Qt::PlainText);
    }
};

HALAB_TEST(SharingTest, "sharing")

#include "sharing_test.moc"
