// Tests the "Fire an alert" panel of a custom cluster, and its forecast of how the alert will be routed.

#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "base/edit/line_diff.h"
#include "gui/operate/cluster/alert_texts.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/fire_panel.h"
#include "gui/operate/cluster/forecast.h"
#include "gui/operate/cluster/node_changes.h"
#include "support/registry.h"

#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class FireAlertTest : public QObject {
    Q_OBJECT

    static const lab::NodeView* findNode(const Student& student, const char* name)
    {
        const auto snapshot = student.snapshot();
        if (!snapshot)
            return nullptr;
        const auto found = std::ranges::find(snapshot->nodes, name, &lab::NodeView::name);
        return found == snapshot->nodes.end() ? nullptr : &*found;
    }

    static bool isClusterReady(const Student& student)
    {
        const auto* first = findNode(student, "alertmanager-1");
        const auto* second = findNode(student, "alertmanager-2");
        return first && second && first->clusterReady && second->clusterReady;
    }

    /// Returns an API response of node "am", as stored in a lab snapshot.
    static lab::ResponseView makeApiResponse(const char* path, const char* body)
    {
        return {.node = "am", .path = path, .body = std::make_shared<const std::string>(body)};
    }

    static lab::Snapshot makeSingleAlertmanagerSnapshot()
    {
        lab::Snapshot out;
        auto& am = out.nodes.emplace_back();
        am.name = "am";
        am.kind = lab::NodeKind::Alertmanager;
        am.state = lab::NodeState::Running;
        am.position = 1;
        out.responses = {
            makeApiResponse("/api/v2/status",
                R"({"config": {"original": "route: {receiver: team, group_by: [job], group_wait: 30s, group_interval: 5m, routes: [{receiver: night, matchers: [severity=low]}]}\nreceivers: [{name: team, webhook_configs: [{url: 'http://x/'}]}, {name: night}]\ninhibit_rules: [{source_matchers: [alertname=Flood], target_matchers: [severity=page], equal: [job]}]\n"}})"),
            makeApiResponse("/api/v2/silences",
                R"([{"status": {"state": "active"}, "comment": "planned", "matchers": [{"name": "job", "value": "quiet|calm", "isRegex": true, "isEqual": true}]}])"),
            makeApiResponse("/api/v2/alerts", R"([{"labels": {"alertname": "Flood", "job": "cellar"}}])")};
        return out;
    }

private Q_SLOTS:
    void parsesAlertInScriptSyntax()
    {
        const AlertLabels expected{{"alertname", "Full"}, {"a", "b"}, {"team", "db, 'ops'"}};
        for (const char* text : {"'Full' a='b' team=\"db, 'ops'\"", "Full a=b team=\"db, 'ops'\"",
                 "Full a=\"b\", team=\"db, 'ops'\"", "Full{a=\"b\",team=\"db, 'ops'\"}",
                 "Full { a=b , team=\"db, 'ops'\" } ", "\"Full\" a=b c= \"team=db, 'ops'\""})
            QVERIFY2(readNamedAlert(text) == expected, text);
        for (const char* text :
            {"", "a=b", "Full a", "Full a='b", "Full a=“b”", "Full a=~b", "Full a!=b", "Full a=\"b"})
            QVERIFY2(!readNamedAlert(text), text);
    }

    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void parsesLabels_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedText"); // the formatted labels, or the error message
        QTest::newRow("lines") << "severity=\"page\"\nalertname=\"A b\"\n"
                               << "alertname=\"A b\"\nseverity=\"page\"";
        QTest::newRow("commas, without quotes") << "alertname=A, job=app,"
                                                << "alertname=\"A\"\njob=\"app\"";
        QTest::newRow("quotes in a value") << "alertname=\"say \\\"a\\\"\""
                                           << "alertname=\"say \\\"a\\\"\"";
        QTest::newRow("as a set") << "{alertname=\"A\", job=\"b\"}"
                                  << "alertname=\"A\"\njob=\"b\"";
        QTest::newRow("no value") << "alertname=A\njob"
                                  << "line 2: write labels as name=\"value\"";
        QTest::newRow("a matcher") << "job=~\"a.*\""
                                   << "line 1: a label needs one exact value: job=\"…\"";
        QTest::newRow("nothing") << " \n"
                                 << "an alert needs at least one label";
    }

    void parsesLabels()
    {
        QFETCH(QString, text);
        QFETCH(QString, expectedText);
        const auto labels = readLabels(text.toStdString());
        QCOMPARE(labels ? labelsText(*labels) : QString::fromStdString(labels.error().message), expectedText);
    }

    void extractsAlertsFromJsonPayloads_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<int>("alerts");
        QTest::newRow("webhook")
            << QByteArray(
                   R"({"version":"4","groupKey":"{}","alerts":[{"status":"firing","labels":{"alertname":"A"}},{"labels":{"alertname":"B"}}]})")
            << 2;
        QTest::newRow("API v2, amtool")
            << QByteArray(R"([{"labels":{"alertname":"A","job":"b"},"status":{"state":"active"}}])") << 1;
        QTest::newRow("Prometheus")
            << QByteArray(R"({"status":"success","data":{"alerts":[{"labels":{"alertname":"A"},"state":"firing"}]}})")
            << 1;
        QTest::newRow("one alone") << QByteArray(R"({"labels":{"alertname":"A"}})") << 1;
        QTest::newRow("other JSON") << QByteArray(R"({"a": [1]})") << 0;
        QTest::newRow("cut") << QByteArray("[{\"labels\":{\"alertna") << 0;
        QTest::newRow("labels") << QByteArray("{alertname=\"A\"}") << 0;
    }

    void extractsAlertsFromJsonPayloads()
    {
        QFETCH(QByteArray, payload);
        QFETCH(int, alerts);
        const auto found = parseAlertPayload(payload.toStdString());
        QCOMPARE(int(found.size()), alerts);
        if (alerts > 0)
            QCOMPARE(found.front().at("alertname"), std::string("A"));
    }

    void forecastsRoutingAndTiming_data()
    {
        QTest::addColumn<QString>("labels");
        QTest::addColumn<QString>("group");
        QTest::addColumn<QString>("receiver");
        QTest::addColumn<QString>("muted");
        QTest::addColumn<QString>("expectedTiming");
        QTest::newRow("first of its group") << "alertname=A, job=app"
                                            << "{job=\"app\"}"
                                            << "team (webhook)"
                                            << ""
                                            << "after 45 s";
        QTest::newRow("joins a group") << "alertname=A, job=cellar"
                                       << "{job=\"cellar\"}"
                                       << "team (webhook)"
                                       << ""
                                       << "with the group's next notification, within 5 min";
        QTest::newRow("a route of its own") << "alertname=A, severity=low"
                                            << "{} (all alerts of this route)"
                                            << "night, which notifies nobody"
                                            << ""
                                            << "after 45 s";
        QTest::newRow("silenced") << "alertname=A, job=calm"
                                  << "{job=\"calm\"}"
                                  << "team (webhook)"
                                  << "by the silence “planned”"
                                  << "after 45 s";
        QTest::newRow("inhibited") << "alertname=A, job=cellar, severity=page"
                                   << "{job=\"cellar\"}"
                                   << "team (webhook)"
                                   << "by Flood, which is firing"
                                   << "";
    }

    /// Checks the forecast of an alert's group, receiver, muting and notification time. The forecast uses the
    /// Alertmanager's own routing tree. The Alertmanager is at position 1, so "after 45 s" is group_wait (30 s) plus
    /// one peer timeout (15 s).
    void forecastsRoutingAndTiming()
    {
        QFETCH(QString, labels);
        QFETCH(QString, group);
        QFETCH(QString, receiver);
        QFETCH(QString, muted);
        QFETCH(QString, expectedTiming);
        const auto forecast = forecastAlert(
            *readLabels(labels.toStdString()), {"am"}, makeSingleAlertmanagerSnapshot(), std::chrono::seconds{15});
        QVERIFY2(forecast.error.isEmpty() && forecast.notifications.size() == 1, qPrintable(forecast.error));
        QCOMPARE(forecast.notifications.front().group, group);
        QCOMPARE(forecast.notifications.front().receiver, receiver);
        QCOMPARE(forecast.mutedBy, muted);
        if (!expectedTiming.isEmpty())
            QCOMPARE(forecast.notifications.front().when, expectedTiming);
    }

    void appliesChangeUnlessItsLinesHaveChanged_data()
    {
        QTest::addColumn<QString>("current");
        QTest::addColumn<QString>("result");
        QTest::newRow("as it was") << "a\nb\nc\n"
                                   << "a\nB\nx\nc\n";
        QTest::newRow("changed elsewhere") << "new\na\nb\nc\nmore\n"
                                           << "new\na\nB\nx\nc\nmore\n";
        QTest::newRow("changed there") << "a\nother\nc\n"
                                       << "";
        QTest::newRow("there twice") << "a\nb\nc\na\nb\nc\n"
                                     << "a\nB\nx\nc\na\nb\nc\n";
    }

    void appliesChangeUnlessItsLinesHaveChanged()
    {
        QFETCH(QString, current);
        QFETCH(QString, result);
        const auto changed = halab::edit::mergeLineChanges(current.toStdString(), "a\nb\nc\n", "a\nB\nx\nc\n");
        QCOMPARE(QString::fromStdString(changed.value_or("")), result);
    }

    void firesAndResolvesByMouse()
    {
        LabWindow lab;
        Student student(lab.window());
        lab.window().labOpener().openCluster(clusterFromCounts({}));
        QVERIFY2(student.hurryUntil([&] { return isClusterReady(student); }), student.story());
        student.click(student.find(QStringLiteral("fireAlert")));
        auto* panel = lab.page().cluster()->firePanel();
        QVERIFY(panel->isVisible());
        QVERIFY2(student.waitFor([&] { return panel->forecastText().contains(QStringLiteral("after")); }),
            qPrintable(panel->forecastText()));
        QVERIFY2(student.waitFor([&] { return panel->presetBox()->count() > 2; }), "the rules that run are offered");
        student.click(student.find(QStringLiteral("fire")));
        QVERIFY2(student.waitFor([&] {
            return findNode(student, "alertmanager-1")->alertsFiring == 1 &&
                findNode(student, "alertmanager-2")->alertsFiring == 1;
        }),
            student.story());
        QVERIFY(student.waitFor([&] { return student.find(QStringLiteral("resolve")) != nullptr; }));
        const auto statusText = [&] {
            const auto* label = student.find<QLabel>(QStringLiteral("firedSince"));
            return label ? label->text() : QString();
        };
        QVERIFY2(student.hurryUntil([&] { return statusText().contains(QStringLiteral("1 notification")); }),
            qPrintable(statusText()));
        lab.pictures(QStringLiteral("cluster-fire"));
        // A selected node opens beside the picture, so the form stays.
        panel->labelsEdit()->setPlainText(QStringLiteral("alertname=\"Mine\""));
        student.clickNode(QStringLiteral("alertmanager-1"));
        QVERIFY(panel->isVisible());
        QCOMPARE(panel->labelsEdit()->toPlainText(), QStringLiteral("alertname=\"Mine\""));
        student.click(student.find(QStringLiteral("resolve")));
        QVERIFY2(
            student.waitFor([&] { return findNode(student, "alertmanager-1")->alertsFiring == 0; }), student.story());
        QVERIFY(student.waitFor([&] { return student.find(QStringLiteral("resolve")) == nullptr; }));
    }

    void firesAndResolvesByKeyboard()
    {
        LabWindow lab;
        Student student(lab.window());
        lab.window().labOpener().openCluster(clusterFromCounts({}));
        QVERIFY2(student.hurryUntil([&] { return isClusterReady(student); }), student.story());
        student.key(Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
        auto* panel = lab.page().cluster()->firePanel();
        QVERIFY(panel->labelsEdit()->hasFocus());
        QGuiApplication::clipboard()->setText(QStringLiteral(R"([{"labels":{"alertname":"Pasted","job":"night"}}])"));
        student.key(Qt::Key_A, Qt::ControlModifier);
        student.key(Qt::Key_V, Qt::ControlModifier);
        QVERIFY2(student.waitFor([&] {
            return panel->labelsEdit()->toPlainText().startsWith(QStringLiteral("alertname=\"Pasted\""));
        }),
            qPrintable(panel->labelsEdit()->toPlainText()));
        QVERIFY(student.tabTo([](const QWidget* widget) {
            return widget->parentWidget() && widget->parentWidget()->objectName() == u"toldTo";
        }));
        student.key(Qt::Key_Right);
        QVERIFY(student.tabToName(QStringLiteral("tell:alertmanager-1")));
        student.key(Qt::Key_Space);
        student.key(Qt::Key_Return, Qt::ControlModifier);
        QVERIFY2(
            student.waitFor([&] { return findNode(student, "alertmanager-2")->alertsFiring == 1; }), student.story());
        QCOMPARE(findNode(student, "alertmanager-1")->alertsFiring, 0);
        QVERIFY2(student.waitFor([&] { return student.find(QStringLiteral("resolve")) != nullptr; }),
            qPrintable(QStringLiteral("fired: %1, panel %2")
                           .arg(student.snapshot()->manualAlerts.size())
                           .arg(panel->isVisible())));
        QVERIFY(student.tabToName(QStringLiteral("resolve")));
        student.key(Qt::Key_Return);
        QVERIFY2(
            student.waitFor([&] { return findNode(student, "alertmanager-2")->alertsFiring == 0; }), student.story());
        student.key(Qt::Key_Escape);
        QVERIFY(!panel->isVisible());
    }
};

HALAB_TEST(FireAlertTest, "fire_alert")

#include "fire_alert_test.moc"
