// Two of ours and two real Alertmanagers: one of them stands still for a while (SIGSTOP). Its sockets stay, so that
// even TCP connects; it is declared dead all the same, and comes back by itself when it hears of that.

#include "oracle/four_members.h"
#include "support/real_time.h"

using namespace halab::test;

class MixedPauseTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus-alertmanager").isEmpty())
            QSKIP("prometheus-alertmanager is not installed");
        QVERIFY2(m_four.start(), m_four.why());
    }

    void oneStandsStill_data()
    {
        QTest::addColumn<QString>("who");
        QTest::newRow("one of ours") << "ours-1";
        QTest::newRow("a real one") << "real-1";
    }
    void oneStandsStill()
    {
        QFETCH(QString, who);
        auto& member = m_four[who];
        const auto name = FourMembers::nameOf(member);
        m_four.pause(member);
        QVERIFY2(eventually([&] { return m_four.allSeeEachOther(); }), m_four.why());
        QVERIFY(m_four.wasDeclaredDead(name));

        const auto id = FourMembers::createSilence(m_four.another(member), "Away" + who.toUtf8());
        QVERIFY2(eventually([&] { return m_four.allHaveSilence(id); }), m_four.why());
        QCOMPARE(m_four.notifiedOnce("Three" + who.toUtf8()), QByteArray());

        m_four.resume(member);
        QVERIFY2(eventually([&] { return m_four.allSeeEachOther(); }), m_four.why());
        QVERIFY2(eventually([&] { return m_four.allHaveSilence(id); }), "by gossip, or the next push/pull");
        QCOMPARE(m_four.notifiedOnce("Four" + who.toUtf8()), QByteArray());
    }

private:
    FourMembers m_four;
};

HALAB_REAL_TIME_TEST(MixedPauseTest, "mixed_pause")
#include "mixed_pause_test.moc"
