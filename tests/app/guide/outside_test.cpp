// Tests the window while a student changes its lab from outside.

#include "app/lab_window.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <QPushButton>

using namespace halab;

namespace {

QByteArray makeOutsideSilence()
{
    const QJsonObject matcher{{"name", "alertname"}, {"value", "InstanceDown"}, {"isRegex", false}};
    return QJsonDocument(QJsonObject{{"matchers", QJsonArray{matcher}}, {"startsAt", "2020-01-01T00:00:00Z"},
                             {"endsAt", "2099-01-01T00:00:00Z"}, {"createdBy", "me"}, {"comment", "work"}})
        .toJson();
}

} // namespace

class OutsideTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase() { test::LabWindow::useOwnSettings(); }

    static void changeFromOutsideEndsOnlyThePauseOfTheLab()
    {
        test::LabWindow lab({1366, 768});
        lab.useLoopback();
        lab.open("silence-sync");
        test::Student student(lab.window());
        auto& controller = lab.window().controller();
        controller.setLabPauses(true);
        QVERIFY(student.reaches("create") && student.waitFor([&] { return student.find("openNodePage") != nullptr; }));
        lab.pictures("browser-way");
        const auto silence = makeOutsideSilence();
        const auto port = QUrl(QString::fromStdString(student.snapshot()->node("alertmanager-1")->webUrl)).port();
        const auto pausedBy = [port] {
            return test::http(port, "GET", "/-/halab/status").json()["pausedBy"].toString();
        };

        controller.request({.node = "alertmanager-2", .method = "POST", .target = "/api/v2/silences", .body = silence},
            &controller, [](const auto& /*answer*/) {});
        QVERIFY(student.waitFor([&] { return controller.pauseReason().byLab; }));
        QCOMPARE(pausedBy(), "lab");
        QCOMPARE(test::post(port, "/api/v2/silences", silence).status, 200);
        QVERIFY(student.waitFor([&] { return !controller.isPaused(); }));
        QCOMPARE(pausedBy(), "");

        controller.setPaused(true);
        QVERIFY(student.waitFor([&] { return pausedBy() == "user"; }));
        QCOMPARE(test::post(port, "/api/v2/silences", silence).status, 200);
        QCOMPARE(pausedBy(), "user");
        QVERIFY(controller.isPaused());
    }
};

HALAB_REAL_TIME_TEST(OutsideTest, "outside")
#include "outside_test.moc"
