// Tests the story page, which explains why a notification was duplicated, from external log files and from the events
// of a running lab.

#include "app/lab_window.h"
#include "base/rfc3339.h"
#include "explain/alertmanager_log.h"
#include "explain/played.h"
#include "explain/words.h"
#include "gui/inspector/pages/answer_cards.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/operate/cluster/fire_panel.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/story/moment_table.h"
#include "gui/views/story/story_lanes.h"
#include "gui/views/story/story_page.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::app;
using explain::What;
using test::AlertmanagerLog;
using test::LabWindow;
using test::Student;

namespace {

void write(const QString& path, const std::string& text)
{
    QFile file(path);
    QVERIFY(QDir().mkpath(QFileInfo(path).path()));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text.data(), qint64(text.size())) == qint64(text.size()));
}

/// Sample Alertmanager logs in a temporary folder. In the main pair, the second member's peer wait is 1 s and the
/// receiver takes 3 s to respond, so both members notify.
class TwoLogs {
public:
    TwoLogs()
    {
        const std::string group = R"({}:{job="app"})", down = "InstanceDown[a79d30d][active]";
        const auto member = [&](const std::string& own, const std::string& other) {
            AlertmanagerLog log;
            log.start(1, own).peer(2, other);
            return log.alert(12, down).flush(22, group, down);
        };
        write(path("alertmanager-1.log"), member("A", "B").sent(25).entry(26.2, 26, group).text());
        write(path("alertmanager-2.log"), member("B", "A").entry(25.1, 25, group).sent(26).text());
        write(path("alertmanager-3.log"), member("C", "A").entry(25.1, 25, group).line(60, "level=debug").text());
        // The same duplicate occurs again five minutes later.
        write(path("again/alertmanager-1.log"),
            member("A", "B").sent(25).entry(26.2, 26, group).flush(322, group, down).sent(325).text());
        write(path("again/alertmanager-2.log"),
            member("B", "A")
                .entry(25.1, 25, group)
                .sent(26)
                .flush(322, group, down)
                .entry(325.1, 325, group)
                .sent(326)
                .text());
        write(path("silent/alertmanager-4.log"),
            AlertmanagerLog()
                .start(1, "D")
                .alert(12, down)
                .flush(22, group, down)
                .line(23,
                    R"(level=error msg="Notify for alerts failed" err="team/webhook[0]: notify retry canceled )"
                    R"(due to unrecoverable error after 1 attempts: unexpected status code 400")")
                .text());
        write(path("notes.txt"), "nothing of the kind\n");
    }

    QString path(const char* name) const { return m_folder.filePath(QString::fromLatin1(name)); }
    QStringList pair() const { return {path("alertmanager-1.log"), path("alertmanager-2.log")}; }

private:
    QTemporaryDir m_folder;
};

} // namespace

class StoryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }
    void cleanup() { Theme::instance().setTextScale(1); }

    /// The explanation, the diagram and the table agree, and the diagram and the table share their selection.
    void fromLogs()
    {
        const TwoLogs logs;
        LabWindow lab;
        Student student(lab.window());
        auto* page = open(lab, student, logs.pair());
        QVERIFY(answer(student).contains(QStringLiteral("because alertmanager-2 waited only about 1 s for its turn")));
        QCOMPARE(page->lanes()->picture().lanes().size(), std::size_t{3});
        const auto& moments = page->shown().moments;
        QCOMPARE(page->lanes()->picture().marks().size(), moments.size());
        QCOMPARE(page->moments()->model()->rowCount(), int(moments.size()));
        const int looked = page->lanes()->chosen(); // the event that the explanation is based on
        QVERIFY(looked >= 0);
        QCOMPARE(moments[std::size_t(looked)].kind, What::Looked);
        QCOMPARE(page->moments()->currentIndex().row(), looked);

        const auto& first = page->lanes()->picture().marks().front();
        QTest::mouseClick(page->lanes(), Qt::LeftButton, {}, first.at.toPoint());
        QCOMPARE(page->moments()->currentIndex().row(), first.moment);
        const auto* line = student.find<QLabel>(QStringLiteral("storyLine"));
        QVERIFY2(line->text().contains(QStringLiteral("Received alert")), qPrintable(line->text()));
        page->moments()->setFocus();
        student.key(Qt::Key_Down);
        QCOMPARE(page->lanes()->chosen(), first.moment + 1);

        student.click(student.find(QStringLiteral("storyCopy")));
        const auto text = QGuiApplication::clipboard()->text();
        QVERIFY2(text.contains(QStringLiteral("concluded")) && text.contains(QStringLiteral("alertmanager-2.log:")),
            qPrintable(text));
    }

    void allProblemsStandBesideAStory()
    {
        const TwoLogs logs;
        write(logs.path("prometheus.log"),
            AlertmanagerLog()
                .line(30,
                    "level=error component=notifier alertmanager=http://horn:9093/ count=2 msg=\"Error sending alert\" "
                    "err=EOF")
                .line(31,
                    "level=warn component=notifier msg=\"Alert notification queue full, dropping alerts\" "
                    "num_dropped=3")
                .text());
        LabWindow lab;
        Student student(lab.window());
        const auto cards = open(lab, student, logs.pair() << logs.path("prometheus.log"))->findChildren<CardWidget*>();
        QVERIFY(cards.back()->isVisible());
        QString said;
        for (const auto* label : cards.back()->findChildren<QLabel*>())
            said += label->text();
        QVERIFY2(
            said.contains(QStringLiteral("horn:9093")) && said.contains(QStringLiteral("dropped")), qPrintable(said));
    }

    /// The user asks about the last of four notifications, while the second was a duplicate too.
    void theOneThatIsAskedAbout()
    {
        const TwoLogs logs;
        LabWindow lab;
        Student student(lab.window());
        auto* page = open(lab, student, {logs.path("again")});
        QVERIFY2(answer(student).startsWith(QStringLiteral("The second notification")), qPrintable(answer(student)));
        page->showStoryOf(
            QStringLiteral("{}:{job=\"app\"}"), QStringLiteral("team"), QStringLiteral("2026-12-18T10:05:26.001Z"));
        QVERIFY2(answer(student).startsWith(QStringLiteral("The fourth notification")), qPrintable(answer(student)));
        const auto& story = page->shown();
        const auto& looked = story.moments[std::size_t(page->lanes()->chosen())];
        QVERIFY(looked.kind == What::Looked && looked.at > story.messages.front().at + std::chrono::minutes{4});
        QCOMPARE(drawn(*page), QStringLiteral("third notification, fourth notification"));
    }

    void byKeyboard()
    {
        const TwoLogs logs;
        LabWindow lab;
        Student student(lab.window());
        auto* page = open(lab, student, logs.pair());
        QVERIFY(page->lanes()->hasFocus());
        student.key(Qt::Key_Home);
        QCOMPARE(page->lanes()->chosen(), 0);
        student.key(Qt::Key_Right);
        QCOMPARE(page->lanes()->chosen(), 1);
        student.key(Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QGuiApplication::clipboard()->text().contains(QStringLiteral("observed")));
        student.key(Qt::Key_End);
        student.key(Qt::Key_Plus);
        QVERIFY(page->lanes()->isZoomed());
        QVERIFY(page->lanes()->picture().marks().size() < page->shown().moments.size());
        student.key(Qt::Key_Minus);
        student.key(Qt::Key_Minus);
        QVERIFY(!page->lanes()->isZoomed());
        student.key(Qt::Key_Escape);
        QVERIFY(lab.window().homePage()->isVisible());
    }

    void playedAgain_data()
    {
        QTest::addColumn<QString>("button");
        QTest::addColumn<QString>("told");
        QTest::addColumn<int>("messages");
        QTest::newRow("better") << "playBetter"
                                << "1 notification" << 1;
        QTest::newRow("as it was") << "playAgain"
                                   << "2 notifications" << 2;
    }

    /// The replay builds a cluster with the same peer wait and receiver delay, and fires its alert automatically.
    void playedAgain()
    {
        QFETCH(const QString, button);
        QFETCH(const QString, told);
        QFETCH(const int, messages);
        const TwoLogs logs;
        LabWindow lab;
        Student student(lab.window());
        open(lab, student, logs.pair());
        student.click(student.find(button));
        QVERIFY(lab.window().isInLab());
        QVERIFY(lab.page().cluster()->firing()->isVisible());
        lab.window().controller().setSpeed(5);
        const auto said = [&] {
            const auto* label = student.find<QLabel>(QStringLiteral("firedSince"));
            return label ? label->text() : QString();
        };
        QVERIFY2(student.waitFor([&] { return said().contains(told); }), qPrintable(said() + student.story()));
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

    void wrongFiles()
    {
        const TwoLogs logs;
        LabWindow lab;
        Student student(lab.window());
        auto* page = lab.window().explainer().page();
        lab.window().explainer().openLogs({logs.path("notes.txt")});
        QVERIFY(student.waitFor([&] { return !page->isReading(); }));
        const auto* note = student.find<QLabel>(QStringLiteral("storyNote"));
        QVERIFY2(note && note->text().contains(QStringLiteral("this is not a log")),
            note ? qPrintable(note->text()) : "nothing is said");
        lab.pictures(QStringLiteral("story-wrong"));
        open(lab, student, logs.pair());
        page->readFiles({logs.path("not-there.log")});
        QVERIFY(student.waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        QApplication::activeModalWidget()->close();
        QVERIFY(!answer(student).isEmpty());
    }

    /// Two Alertmanagers have a peer timeout of 1 s, and the receiver takes 4 s to respond. The test navigates from the
    /// receiver's card to the explanation.
    void fromTheLab()
    {
        const QTemporaryDir folder;
        write(folder.filePath(QStringLiteral("twice/am.yml")),
            "route: {receiver: team, group_by: [alertname], group_wait: 1s, group_interval: 5m, repeat_interval: 1h}\n"
            "receivers: [{name: team, webhook_configs: [{url: 'http://pager:8080/'}]}]\n");
        write(folder.filePath(QStringLiteral("twice/lab.yaml")), twice());
        LabWindow lab({1440, 900}, folder.path());
        Student student(lab.window());
        lab.window().openLab(QStringLiteral("twice"), QStringLiteral("only"), 4);
        QVERIFY2(student.reaches(QStringLiteral("tell")), student.story());
        student.solveStep();
        student.clickNode(QStringLiteral("pager"));
        QPushButton* why = nullptr;
        QVERIFY2(student.waitFor([&] {
            for (auto* button : lab.window().findChildren<QPushButton*>())
                if (button->isVisible() && button->text().contains(QStringLiteral("2 notifications. Why?")))
                    why = button;
            return why != nullptr;
        }),
            student.story());
        lab.picture(QStringLiteral("story-asked"));
        student.click(why);
        auto* page = lab.window().explainer().page();
        QVERIFY(page->isVisible());
        QVERIFY(lab.window().controller().isPaused());
        QVERIFY2(answer(student).contains(QStringLiteral("waited only 1 s for its turn")), qPrintable(answer(student)));
        for (const auto& moment : page->account().stories.front().moments)
            QVERIFY2(moment.isObserved, moment.what.c_str());
        lab.pictures(QStringLiteral("story-lab"));
        page->moments()->setFocus();
        student.key(Qt::Key_Return); // returns to the lab at the selected time
        QVERIFY(lab.window().isInLab());
        student.key(Qt::Key_W, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(page->isVisible());
    }

    void aSurpriseIsDrawn_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("said");
        QTest::newRow("flapping") << "flapping"
                                  << "two Prometheus servers disagree";
        QTest::newRow("two routes") << "routes"
                                    << "two routes lead to team";
        QTest::newRow("a pager that is down") << "down"
                                              << "on attempt";
    }

    /// When the user asks about the last notification, the diagram labels the notification that is explained, and no
    /// table cell is clipped.
    void aSurpriseIsDrawn()
    {
        using namespace std::chrono_literals;
        QFETCH(const QString, name);
        QFETCH(const QString, said);
        const TwoLogs logs;
        test::Played played;
        if (name == u"flapping")
            played.act("partition", "prom-1", "app")
                .act("partition", "prom-2", "app")
                .pass(2min)
                .act("heal", "prom-1", "app")
                .pass(2min);
        else if (name == u"routes")
            played.configure({.routes = "{matchers: [job=app], continue: true}, {matchers: [alertname=AppDown]}"})
                .act("stop", "app")
                .pass(15s)
                .act("start", "app")
                .pass(15s);
        else
            played.configure({.interval = "45s"})
                .act("stop", "pager")
                .act("stop", "app")
                .await(kind::notificationFailed, "am-2")
                .pass(1s)
                .act("start", "pager")
                .pass(15s);
        const auto last =
            std::ranges::find(played.events.rbegin(), played.events.rend(), kind::notificationReceived, &Event::kind);
        for (const QSize size : {QSize(1440, 900), QSize(1366, 768)}) {
            LabWindow lab(size);
            Student student(lab.window());
            auto* page = open(lab, student, logs.pair());
            page->readEvents(played.events);
            page->showStoryOf(QString::fromStdString(last->fieldText("group")), QStringLiteral("team"),
                QString::fromStdString(formatRfc3339Milli(last->at)));
            lab.pictures(QStringLiteral("story-%1-%2").arg(name).arg(size.width()));
            QVERIFY2(answer(student).contains(said), qPrintable(answer(student)));
            const auto chosen = page->shown().explanations.front().message;
            QVERIFY2(drawn(*page).contains(QString::fromStdString(explain::ordinalWords(chosen + 1) + " notification")),
                qPrintable(drawn(*page)));
            for (const auto& stretch : page->lanes()->picture().stretches())
                QVERIFY2(stretch.member != "am-1" || stretch.doing != Stretch::Doing::Waits, "position 0 never waits");
            QCOMPARE(std::ranges::count(page->lanes()->picture().stretches(), Stretch::Doing::Retries, &Stretch::doing),
                name == u"down" ? 2 : 0);
            for (const auto& fold : page->lanes()->picture().folds())
                for (const auto& label : page->lanes()->picture().labels())
                    QVERIFY2(!label.box.intersects(fold.box), qPrintable(label.text));
            QVERIFY2(name != u"routes" || drawn(*page).contains(u"(duplicate)"), qPrintable(drawn(*page)));
            const auto* table = page->moments();
            for (int row = 0; row < table->model()->rowCount(); ++row) {
                const auto cell = table->model()->index(row, MomentModel::What);
                const auto needed = table->fontMetrics().boundingRect(
                    QRect(0, 0, table->columnWidth(cell.column()), 0), Qt::TextWordWrap, cell.data().toString());
                QVERIFY2(
                    needed.height() <= table->rowHeight(row) && needed.width() <= table->columnWidth(cell.column()),
                    qPrintable(cell.data().toString()));
            }
        }
    }

    /// A stale "firing" is titled differently from the first one, and two routes of one alert share one button.
    static void eachNotificationSaysWhatItMeans()
    {
        QStringList items;
        for (const char* sent : {"a firing", "b firing", "a resolved", "b resolved", "a firing"})
            items << QStringLiteral(
                "{'receiver':'team','groupKey':'%1','status':'%2','alerts':[{'labels':{'alertname':'Ghost'}}]}")
                         .arg(QLatin1StringView(sent, 1), QLatin1StringView(sent + 2));
        const auto list = json::parse("[" + items.join(u',').replace(u'\'', u'"').toStdString() + "]");
        QVERIFY(list);
        QStringList said;
        for (const auto& card : notificationCards(*list, {}).mid(1)) { // skip the card with the count
            said.prepend(card.title);
            for (const auto& action : card.actions)
                said.front() += QStringLiteral(": ") + action.label;
        }
        QCOMPARE(said,
            QStringList({"Ghost is firing", "Ghost is still firing", "Ghost is resolved", "Ghost is still resolved",
                "Ghost is firing again: 5 notifications. Why?"}));
    }

    void pictures_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        QTest::newRow("large") << QSize(1440, 900) << 1.0;
        QTest::newRow("small") << QSize(1024, 640) << 1.0;
        QTest::newRow("large-200") << QSize(1440, 900) << 2.0;
    }

    void pictures()
    {
        QFETCH(QSize, size);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        const TwoLogs logs;
        LabWindow lab(size);
        Student student(lab.window());
        const auto name = QStringLiteral("story-") + QString::fromLatin1(QTest::currentDataTag());
        open(lab, student, logs.pair());
        lab.pictures(name);
        open(lab, student, logs.pair() + QStringList{logs.path("alertmanager-3.log")});
        lab.picture(name + QStringLiteral("-three"));
        open(lab, student, {logs.path("silent")});
        QVERIFY(answer(student).startsWith(QStringLiteral("team did not accept the notification")));
        lab.picture(name + QStringLiteral("-none"));
    }

private:
    static StoryPage* open(LabWindow& lab, Student& student, const QStringList& paths)
    {
        lab.window().explainer().openLogs(paths);
        auto* page = lab.window().explainer().page();
        [&] { QVERIFY(student.waitFor([&] { return !page->isReading(); })); }();
        return page;
    }

    /// Returns the notification labels in the diagram, separated by commas.
    static QString drawn(const StoryPage& page)
    {
        QStringList out;
        for (const auto& label : page.lanes()->picture().labels())
            if (label.text.contains(u" notification"))
                out << label.text;
        return out.join(QStringLiteral(", "));
    }

    static QString answer(const Student& student)
    {
        const auto* label = student.find<QLabel>(QStringLiteral("storyAnswer"));
        // a no-break space separates a number from its unit
        return label ? label->text().replace(QChar::Nbsp, u' ') : QString();
    }

    static std::string twice()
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
