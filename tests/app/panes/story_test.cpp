// Tests the story page, which explains why a notification was duplicated, from external log files and from the events
// of a running lab.

#include "app/lab_window.h"
#include "app/played_lab.h"
#include "base/rfc3339.h"
#include "common/cards/answer_cards.h"
#include "common/lab_time.h"
#include "explain/alertmanager_log.h"
#include "explain/formatting.h"
#include "explain/history/trace.h"
#include "explain/traced_lab.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/operate/cluster/fire_panel.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/story/member_activities.h"
#include "gui/views/story/moment_table.h"
#include "gui/views/story/story_lanes.h"
#include "gui/views/story/story_page.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::app;
using explain::HistoryEventKind;
using test::AlertmanagerLogBuilder;
using test::LabWindow;
using test::Student;

namespace {

void writeFixtureFile(const QString& path, const std::string& text)
{
    QFile file(path);
    QVERIFY(QDir().mkpath(QFileInfo(path).path()));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text.data(), qint64(text.size())) == qint64(text.size()));
}

/// A temporary folder with sample Alertmanager logs. The first two logs show a duplicate notification: alertmanager-2
/// waits only 1 s for its peer, but the receiver takes 3 s to respond.
class SampleLogFolder {
public:
    SampleLogFolder()
    {
        const std::string group = R"({}:{job="app"})", down = "InstanceDown[a79d30d][active]";
        const auto memberLog = [&](const std::string& name, const std::string& peerName) {
            AlertmanagerLogBuilder log;
            log.start(1, name).peerEvent(2, peerName);
            return log.alert(12, down).flush(22, group, down);
        };
        writeFixtureFile(
            path("alertmanager-1.log"), memberLog("A", "B").notified(25).gossipEntry(26.2, 26, group).text());
        writeFixtureFile(
            path("alertmanager-2.log"), memberLog("B", "A").gossipEntry(25.1, 25, group).notified(26).text());
        writeFixtureFile(path("alertmanager-3.log"),
            memberLog("C", "A").gossipEntry(25.1, 25, group).line(60, "level=debug").text());
        // The same duplicate occurs again five minutes later.
        writeFixtureFile(path("again/alertmanager-1.log"),
            memberLog("A", "B").notified(25).gossipEntry(26.2, 26, group).flush(322, group, down).notified(325).text());
        writeFixtureFile(path("again/alertmanager-2.log"),
            memberLog("B", "A")
                .gossipEntry(25.1, 25, group)
                .notified(26)
                .flush(322, group, down)
                .gossipEntry(325.1, 325, group)
                .notified(326)
                .text());
        writeFixtureFile(path("silent/alertmanager-4.log"),
            AlertmanagerLogBuilder()
                .start(1, "D")
                .alert(12, down)
                .flush(22, group, down)
                .line(23,
                    R"(level=error msg="Notify for alerts failed" err="team/webhook[0]: notify retry canceled )"
                    R"(due to unrecoverable error after 1 attempts: unexpected status code 400")")
                .text());
        writeFixtureFile(path("notes.txt"), "nothing of the kind\n");
    }

    QString path(const char* name) const { return m_folder.filePath(QString::fromLatin1(name)); }
    QStringList pairPaths() const { return {path("alertmanager-1.log"), path("alertmanager-2.log")}; }

private:
    QTemporaryDir m_folder;
};

} // namespace

class StoryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void solvedLabNamesCause_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("expected");
        QTest::newRow("two causes") << "build-a-pair"
                                    << "second cause. The second notification came because";
        QTest::newRow("file to edit") << "build-a-pair"
                                      << "nobody-watches /etc/prometheus/prometheus.yml";
        QTest::newRow("hidden fault") << "tcp-is-not-enough"
                                      << "notification logs travel over UDP";
        QTest::newRow("one fault") << "tcp-is-not-enough"
                                   << "had changed /manifests/policy.yaml of kubernetes.";
        QTest::newRow("reminder") << "when-will-it-ring"
                                  << "until the last flush with nothing due";
    }

    /// Searches the explanations of the guide and of the “Why?” page.
    void solvedLabNamesCause()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, expected);
        std::vector<Event> trace;
        std::string texts;
        test::playLab(name, [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            trace.append_range(events);
            texts += snapshot.guide.finishText;
            for (const auto& step : snapshot.guide.steps)
                for (const auto& check : step.checks) {
                    for (const auto& finding : check.findings)
                        texts += finding.rule + ' ' + finding.file;
                    for (const auto& part : check.latencyParts)
                        texts += part.text;
                }
        });
        for (const auto& story : explain::explainTrace(trace).stories)
            for (const auto& explanation : story.explanations)
                texts += explanation.diagnosis.details;
        QVERIFY(QString::fromStdString(texts).contains(expected));
    }

    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }
    void cleanup() { Theme::instance().setTextScale(1); }

    /// Verifies the explanation's text, and that the diagram and the table each have one entry per timeline event. The
    /// diagram and the table must share their selection.
    void explainsDuplicateFromLogs()
    {
        const SampleLogFolder logs;
        LabWindow lab;
        Student student(lab.window());
        auto* page = openLogs(lab, student, logs.pairPaths());
        QVERIFY(explanationText(student).contains(
            QStringLiteral("because alertmanager-2 waited only about 1 s for its turn")));
        QCOMPARE(page->lanes()->lanes().rows.size(), std::size_t{3});
        const auto& moments = page->shownStory().timeline;
        for (quint64 id = 1; id <= moments.size(); ++id)
            QVERIFY(page->lanes()->findItem(id));
        QCOMPARE(page->momentTable()->model()->rowCount(), int(moments.size()));
        const int logLookup = page->lanes()->selectedMoment(); // the event that the explanation is based on
        QVERIFY(logLookup >= 0);
        QCOMPARE(moments[std::size_t(logLookup)].kind, HistoryEventKind::NflogChecked);
        QCOMPARE(page->momentTable()->currentIndex().row(), logLookup);

        QTest::mouseClick(page->lanes()->viewport(), Qt::LeftButton, {},
            page->lanes()->boxOf(*page->lanes()->findItem(1)).center().toPoint());
        QCOMPARE(page->momentTable()->currentIndex().row(), 0);
        const auto* line = student.find<QLabel>(QStringLiteral("storyLine"));
        QVERIFY2(line->text().contains(QStringLiteral("Received alert")), qPrintable(line->text()));
        page->momentTable()->setFocus();
        student.key(Qt::Key_Down);
        QCOMPARE(page->lanes()->selectedMoment(), 1);

        student.click(student.find(QStringLiteral("storyCopy")));
        const auto text = QGuiApplication::clipboard()->text();
        QVERIFY2(text.contains(QStringLiteral("concluded")) && text.contains(QStringLiteral("alertmanager-2.log:")),
            qPrintable(text));
    }

    void listsOtherLogProblemsNextToStory()
    {
        const SampleLogFolder logs;
        writeFixtureFile(logs.path("prometheus.log"),
            AlertmanagerLogBuilder()
                .line(30,
                    "level=error component=notifier alertmanager=http://horn:9093/ count=2 msg=\"Error sending alert\" "
                    "err=EOF")
                .line(31,
                    "level=warn component=notifier msg=\"Alert notification queue full, dropping alerts\" "
                    "num_dropped=3")
                .text());
        LabWindow lab;
        Student student(lab.window());
        const auto cards =
            openLogs(lab, student, logs.pairPaths() << logs.path("prometheus.log"))->findChildren<CardWidget*>();
        QVERIFY(cards.back()->isVisible());
        QString cardText;
        for (const auto* label : cards.back()->findChildren<QLabel*>())
            cardText += label->text();
        QVERIFY2(cardText.contains(QStringLiteral("horn:9093")) && cardText.contains(QStringLiteral("dropped")),
            qPrintable(cardText));
    }

    /// The second and the fourth notification are both duplicates. The page explains the second by default, and the
    /// fourth when the user asks about it.
    void explainsRequestedNotification()
    {
        const SampleLogFolder logs;
        LabWindow lab;
        Student student(lab.window());
        auto* page = openLogs(lab, student, {logs.path("again")});
        QVERIFY2(explanationText(student).startsWith(QStringLiteral("The second notification")),
            qPrintable(explanationText(student)));
        page->showStoryOf(
            QStringLiteral("{}:{job=\"app\"}"), QStringLiteral("team"), QStringLiteral("2026-12-18T10:05:26.001Z"));
        QVERIFY2(explanationText(student).startsWith(QStringLiteral("The fourth notification")),
            qPrintable(explanationText(student)));
        const auto& story = page->shownStory();
        const auto& logLookup = story.timeline[std::size_t(page->lanes()->selectedMoment())];
        QVERIFY(logLookup.kind == HistoryEventKind::NflogChecked &&
            logLookup.at > story.notifications.front().at + std::chrono::minutes{4});
        QCOMPARE(notificationLabels(*page), QStringLiteral("third notification, fourth notification"));
    }

    void navigatesByKeyboard()
    {
        const SampleLogFolder logs;
        LabWindow lab;
        Student student(lab.window());
        auto* page = openLogs(lab, student, logs.pairPaths());
        QVERIFY(page->lanes()->hasFocus());
        student.key(Qt::Key_Home);
        QCOMPARE(page->lanes()->selectedMoment(), 0);
        student.key(Qt::Key_Right);
        QCOMPARE(page->lanes()->selectedMoment(), 1);
        student.key(Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QGuiApplication::clipboard()->text().contains(QStringLiteral("observed")));
        student.key(Qt::Key_End);
        student.key(Qt::Key_Plus);
        QVERIFY(page->lanes()->isZoomed());
        QVERIFY(!page->lanes()->findItem(1));
        student.key(Qt::Key_Minus);
        student.key(Qt::Key_Minus);
        QVERIFY(!page->lanes()->isZoomed());
        student.key(Qt::Key_Escape);
        QVERIFY(lab.window().homePage()->isVisible());
    }

    void replaysIncidentInLab_data()
    {
        QTest::addColumn<QString>("button");
        QTest::addColumn<QString>("expectedText");
        QTest::addColumn<int>("messages");
        QTest::newRow("better") << "playBetter"
                                << "1 notification" << 1;
        QTest::newRow("as it was") << "playAgain"
                                   << "2 notifications" << 2;
    }

    /// The replay builds a cluster from the logs and fires the alert automatically. With the logged peer wait and
    /// receiver delay, two notifications arrive. With the improved settings, only one arrives.
    void replaysIncidentInLab()
    {
        QFETCH(const QString, button);
        QFETCH(const QString, expectedText);
        QFETCH(const int, messages);
        const SampleLogFolder logs;
        LabWindow lab;
        Student student(lab.window());
        openLogs(lab, student, logs.pairPaths());
        student.click(student.find(button));
        QVERIFY(lab.window().isInLab());
        QVERIFY(lab.page().cluster()->firePanel()->isVisible());
        lab.window().controller().setSpeed(5);
        const auto statusText = [&] {
            const auto* label = student.find<QLabel>(QStringLiteral("firedSince"));
            return label ? label->text() : QString();
        };
        QVERIFY2(student.waitFor([&] { return statusText().contains(expectedText); }),
            qPrintable(statusText() + student.story()));
        lab.picture(QStringLiteral("story-played-%1").arg(messages));
        const auto decisions = [&] { // each member has sent, or decided not to
            int count = 0;
            for (const auto& event : lab.page().events()->model()->events())
                count += event.kind == kind::decision ? 1 : 0;
            return count;
        };
        QVERIFY2(student.waitFor([&] { return decisions() >= 2; }), student.story());
        const auto& nodes = student.snapshot()->nodes;
        const auto team = std::ranges::find(nodes, std::string("team"), &lab::NodeView::name);
        QVERIFY(team != nodes.end());
        QCOMPARE(team->notificationsSent, messages);
    }

    void reportsUnreadableFilesAndKeepsStory()
    {
        const SampleLogFolder logs;
        LabWindow lab;
        Student student(lab.window());
        auto* page = lab.window().explainer().page();
        lab.window().explainer().openLogs({logs.path("notes.txt")});
        QVERIFY(student.waitFor([&] { return !page->isReading(); }));
        const auto* note = student.find<QLabel>(QStringLiteral("storyNote"));
        QVERIFY2(note && note->text().contains(QStringLiteral("this is not a log")),
            note ? qPrintable(note->text()) : "nothing is said");
        lab.pictures(QStringLiteral("story-wrong"));
        openLogs(lab, student, logs.pairPaths());
        page->readFiles({logs.path("not-there.log")});
        QVERIFY(student.waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        QApplication::activeModalWidget()->close();
        QVERIFY(!explanationText(student).isEmpty());
    }

    /// Two Alertmanagers have a peer timeout of 1 s, and the receiver takes 4 s to respond. The test navigates from the
    /// receiver's card to the explanation.
    void explainsDuplicateFromRunningLab()
    {
        const QTemporaryDir folder;
        writeFixtureFile(folder.filePath(QStringLiteral("twice/am.yml")),
            "route: {receiver: team, group_by: [alertname], group_wait: 1s, group_interval: 5m, repeat_interval: 1h}\n"
            "receivers: [{name: team, webhook_configs: [{url: 'http://pager:8080/'}]}]\n");
        writeFixtureFile(folder.filePath(QStringLiteral("twice/lab.yaml")), duplicateLabYaml());
        LabWindow lab({1440, 900}, folder.path());
        Student student(lab.window());
        lab.window().openLab(QStringLiteral("twice"), QStringLiteral("only"), 4);
        QVERIFY2(student.reaches(QStringLiteral("tell")), student.story());
        student.solveStep();
        student.clickNode(QStringLiteral("pager"));
        QPushButton* whyButton = nullptr;
        QVERIFY2(student.waitFor([&] {
            for (auto* button : lab.window().findChildren<QPushButton*>())
                if (button->isVisible() && button->text().contains(QStringLiteral("2 notifications. Why?")))
                    whyButton = button;
            return whyButton != nullptr;
        }),
            student.story());
        lab.picture(QStringLiteral("story-asked"));
        student.click(whyButton);
        auto* page = lab.page().run()->whyPage();
        QVERIFY(page->isVisible() && lab.page().guide()->isVisible() && lab.page().topology()->isVisible());
        QCOMPARE(page->momentTable()->model()->index(0, 0).data().toString(),
            labTime(page->shownStory().timeline.front().at, student.snapshot()->startedAt));
        QVERIFY2(explanationText(student).contains(QStringLiteral("waited only 1 s for its turn")),
            qPrintable(explanationText(student)));
        for (const auto& moment : page->report().stories.front().timeline)
            QVERIFY2(moment.isObserved, moment.description.c_str());
        lab.pictures(QStringLiteral("story-lab"));
        page->momentTable()->setFocus();
        student.key(Qt::Key_Return);
        QVERIFY(!lab.page().rewind()->isLive());
        student.key(Qt::Key_Escape);
        QVERIFY(!page->isVisible());
        student.key(Qt::Key_W, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(page->isVisible());
    }

    void drawsUnexpectedNotification_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("flapping") << "flapping"
                                  << "two Prometheus servers disagree";
        QTest::newRow("two routes") << "routes"
                                    << "two routes lead to team";
        QTest::newRow("a pager that is down") << "down"
                                              << "on attempt";
    }

    /// Requests the explanation of why the last notification was sent. The diagram must label the notification that the
    /// text explains. No table cell may be clipped.
    void drawsUnexpectedNotification()
    {
        using namespace std::chrono_literals;
        QFETCH(const QString, name);
        QFETCH(const QString, expectedText);
        const SampleLogFolder logs;
        test::TracedLab played;
        if (name == u"flapping")
            played.perform("partition", "prom-1", "app")
                .perform("partition", "prom-2", "app")
                .runFor(2min)
                .perform("heal", "prom-1", "app")
                .runFor(2min);
        else if (name == u"routes")
            played
                .configure(
                    {.childRoutesYaml = "{matchers: [job=app], continue: true}, {matchers: [alertname=AppDown]}"})
                .perform("stop", "app")
                .runFor(15s)
                .perform("start", "app")
                .runFor(15s);
        else
            played.configure({.groupInterval = "45s"})
                .perform("stop", "pager")
                .perform("stop", "app")
                .runUntilEvent(kind::notificationFailed, "am-2")
                .runFor(1s)
                .perform("start", "pager")
                .runFor(15s);
        const auto last =
            std::ranges::find(played.events.rbegin(), played.events.rend(), kind::notificationReceived, &Event::kind);
        for (const QSize size : {QSize(1440, 900), QSize(1366, 768)}) {
            LabWindow lab(size);
            Student student(lab.window());
            auto* page = openLogs(lab, student, logs.pairPaths());
            page->readEvents(played.events, played.events.front().at);
            page->showStoryOf(QString::fromStdString(last->fieldText("group")), QStringLiteral("team"),
                QString::fromStdString(formatRfc3339Milli(last->at)));
            lab.pictures(QStringLiteral("story-%1-%2").arg(name).arg(size.width()));
            QVERIFY2(explanationText(student).contains(expectedText), qPrintable(explanationText(student)));
            const auto chosen = page->shownStory().explanations.front().notificationIndex;
            QVERIFY2(notificationLabels(*page).contains(
                         QString::fromStdString(explain::formatOrdinal(chosen + 1) + " notification")),
                qPrintable(notificationLabels(*page)));
            for (const auto& stretch : findMemberActivities(page->shownStory()))
                QVERIFY2(stretch.member != "am-1" || stretch.kind != MemberActivity::Kind::PeerWait,
                    "position 0 never waits");
            QCOMPARE(std::ranges::count(findMemberActivities(page->shownStory()), MemberActivity::Kind::Retrying,
                         &MemberActivity::kind),
                name == u"down" ? 2 : 0);
            for (const auto& fold : page->lanes()->scale().folds)
                for (const auto& placed : page->lanes()->placedItems())
                    QVERIFY2(placed.label.isEmpty() || placed.labelBox.right() <= fold.left ||
                            placed.labelBox.left() >= fold.right,
                        qPrintable(placed.label));
            QVERIFY2(name != u"routes" || notificationLabels(*page).contains(u"(duplicate)"),
                qPrintable(notificationLabels(*page)));
            const auto* table = page->momentTable();
            for (int row = 0; row < table->model()->rowCount(); ++row) {
                const auto cell = table->model()->index(row, MomentModel::Description);
                const auto needed = table->fontMetrics().boundingRect(
                    QRect(0, 0, table->columnWidth(cell.column()), 0), Qt::TextWordWrap, cell.data().toString());
                QVERIFY2(
                    needed.height() <= table->rowHeight(row) && needed.width() <= table->columnWidth(cell.column()),
                    qPrintable(cell.data().toString()));
            }
        }
    }

    /// A card's title depends on the previous notification: "firing", "still firing" or "firing again". An alert that
    /// is sent through two routes gets only one “Why?” button.
    static void notificationTitlesDescribeStateChange()
    {
        QStringList items;
        for (const char* sent : {"a firing", "b firing", "a resolved", "b resolved", "a firing"})
            items << QStringLiteral(
                "{'receiver':'team','groupKey':'%1','status':'%2','alerts':[{'labels':{'alertname':'Ghost'}}]}")
                         .arg(QLatin1StringView(sent, 1), QLatin1StringView(sent + 2));
        const auto list = json::parse("[" + items.join(u',').replace(u'\'', u'"').toStdString() + "]");
        QVERIFY(list);
        QStringList titles;
        for (const auto& card : notificationCards(*list, {}).mid(1)) { // skip the card with the count
            titles.prepend(card.title);
            for (const auto& action : card.actions)
                titles.front() += QStringLiteral(": ") + action.label;
        }
        QCOMPARE(titles,
            QStringList({"Ghost is firing", "Ghost is still firing", "Ghost is resolved", "Ghost is still resolved",
                "Ghost is firing again: 5 notifications. Why?"}));
    }

    void savesScreenshots_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        QTest::newRow("large") << QSize(1440, 900) << 1.0;
        QTest::newRow("small") << QSize(1024, 640) << 1.0;
        QTest::newRow("large-200") << QSize(1440, 900) << 2.0;
    }

    void savesScreenshots()
    {
        QFETCH(QSize, size);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        const SampleLogFolder logs;
        LabWindow lab(size);
        Student student(lab.window());
        const auto name = QStringLiteral("story-") + QString::fromLatin1(QTest::currentDataTag());
        openLogs(lab, student, logs.pairPaths());
        lab.pictures(name);
        const QWidget* card = lab.window().findChild<QPushButton*>("playBetter")->parentWidget()->parentWidget();
        const auto labels = card->findChildren<QLabel*>();
        const auto advice = std::ranges::find_if(
            labels, [](const QLabel* label) { return label->text().contains("Keep the default"); });
        QVERIFY(advice != labels.end());
        QVERIFY((*advice)->width() > card->width() * 3 / 4);
        openLogs(lab, student, logs.pairPaths() + QStringList{logs.path("alertmanager-3.log")});
        lab.picture(name + QStringLiteral("-three"));
        openLogs(lab, student, {logs.path("silent")});
        QVERIFY(explanationText(student).startsWith(QStringLiteral("team did not accept the notification")));
        lab.picture(name + QStringLiteral("-none"));
    }

private:
    static StoryPage* openLogs(LabWindow& lab, Student& student, const QStringList& paths)
    {
        lab.window().explainer().openLogs(paths);
        auto* page = lab.window().explainer().page();
        [&] { QVERIFY(student.waitFor([&] { return !page->isReading(); })); }();
        return page;
    }

    /// Returns the notification labels in the diagram, separated by commas.
    static QString notificationLabels(const StoryPage& page)
    {
        QStringList out;
        for (const auto& placed : page.lanes()->placedItems())
            if (placed.label.contains(u" notification"))
                out << placed.label;
        return out.join(QStringLiteral(", "));
    }

    static QString explanationText(const Student& student)
    {
        const auto* label = student.find<QLabel>(QStringLiteral("storyAnswer"));
        // a no-break space separates a number from its unit
        return label ? label->text().replace(QChar::Nbsp, u' ') : QString();
    }

    static std::string duplicateLabYaml()
    {
        return R"(halab: 1
id: twice
title: Twice
runtimes: [simulated]
timings: {only: {}}
topology:
  defaults: {alertmanager: {files: {/am.yml: am.yml}, args: {config.file: /am.yml, storage.path: /d, cluster.peer: ["am-1:9094", "am-2:9094"], cluster.peer-timeout: 1s}}}
  nodes:
    am-1: {kind: alertmanager}
    am-2: {kind: alertmanager}
    pager: {kind: receiver, args: {answer.delay: 4s}}
ready: [{id: up, title: the cluster has settled, am.cluster: {at: [am-1, am-2], members: 2, status: ready}, eventually: {within: 1m}}]
steps:
  - id: tell
    title: Tell both
    text: Tell both.
    kind: do
    solve: [{alert.post: {at: am-1, labels: {alertname: Fire}}}, {alert.post: {at: am-2, labels: {alertname: Fire}}}]
    checks: [{id: one, points: 100, am.alert: {at: [am-1, am-2], match: {alertname: Fire}}, eventually: {within: 5s}, pass: Told.}]
  - id: wait
    title: Wait
    text: Wait.
    kind: do
    solve: [{wait: 1m}]
    checks: [{id: long, points: 0, notification: {receiver: pager, match: {alertname: Never}}, eventually: {within: 10m}, pass: Told.}]
finish: {text: The end.}
grading: {pass: 70}
)";
    }
};

HALAB_TEST(StoryTest, "story")
#include "story_test.moc"
