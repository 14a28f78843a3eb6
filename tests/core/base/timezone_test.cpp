// Tests both time zone backends: Qt's on the desktop, and the zone file reader of the browser build.

#include "base/timezone.h"
#include "support/registry.h"

#define zones page_zones // avoids a clash with the desktop backend
#include "host/browser/zones.cpp" // NOLINT(bugprone-suspicious-include)
#undef zones

using namespace halab;

class TimezoneTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void localTimeAccountsForDaylightSaving_data()
    {
        QTest::addColumn<QString>("zone");
        QTest::addColumn<qint64>("moment");
        QTest::addColumn<int>("hour");
        QTest::addColumn<int>("hoursInMonth");
        QTest::newRow("UTC") << "" << qint64{1'772'539'200} << 12 << 744; // 2026-03-03T12:00Z
        QTest::newRow("spring") << "Europe/Berlin" << qint64{1'772'539'200} << 13 << 743;
        QTest::newRow("autumn") << "Europe/Berlin" << qint64{1'792'497'600} << 14 << 745;
        QTest::newRow("west") << "America/New_York" << qint64{1'772'539'200} << 7 << 743;
        QTest::newRow("unknown") << "Mars/Base" << qint64{1'772'539'200} << 12 << 744;
    }
    void localTimeAccountsForDaylightSaving()
    {
        QFETCH(const QString, zone);
        QFETCH(const qint64, moment);
        const auto local = localTime(Time{std::chrono::seconds{moment}}, zone.toStdString());
        QTEST(local.hour, "hour");
        QTEST(local.hoursInMonth, "hoursInMonth");
    }

    /// The browser build must compute the same UTC offsets as the desktop build. Each time zone is sampled every 15
    /// days from 1970 to 2037.
    void browserBackendMatchesDesktop_data()
    {
        QTest::addColumn<QString>("zone");
        for (const char* zone :
            {"Europe/Berlin", "Europe/London", "America/New_York", "America/St_Johns", "Asia/Kolkata", "Asia/Tokyo",
                "Australia/Lord_Howe", "Africa/Casablanca", "Pacific/Auckland", "Etc/GMT+3"})
            QTest::newRow(zone) << zone;
    }
    void browserBackendMatchesDesktop()
    {
        QFETCH(const QString, zone);
        const auto name = zone.toStdString();
        QVERIFY(page_zones::isKnown(name));
        for (std::int64_t moment = 86'400; moment < 2'114'380'800; moment += 15 * 86'400) {
            const auto desktop = zoneOffset(Time{std::chrono::seconds{moment}}, name);
            QCOMPARE(page_zones::utcOffset(name, moment), desktop.seconds);
            QCOMPARE(page_zones::abbreviation(name, moment), desktop.name);
        }
    }

    void browserBackendRejectsUnknownZones()
    {
        for (const char* name : {"Mars/Base", "zone.tab", "", "Europe"})
            QVERIFY2(!page_zones::isKnown(name), name);
    }
};

HALAB_TEST(TimezoneTest, "timezone")

#include "timezone_test.moc"
