// Tests that the addresses of a name are dialled in the same order and at the same times as by Go's net.Dialer. Uses
// simulated time.

#include "host/dialer.h"
#include "host/worlds.h"
#include "support/registry.h"

#include <QObject>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

namespace halab::test {

/// A fake host that resolves any name to a list of addresses with scripted behaviour. "1.1.1.1 refuses 10" and "::1
/// answers 5" do so after that many milliseconds, and "1.1.1.1 hangs" times out.
class PlaceWithManners final : public Host, public Network {
public:
    PlaceWithManners(Host& real, const QStringList& list)
        : m_real(real)
    {
        for (const auto& line : list) {
            const auto words = line.split(' ');
            m_addresses.push_back({*IpAddress::parse(words[0].toStdString()), 80});
            m_manners.push_back({words[1], std::chrono::milliseconds{words.value(2).toInt()}});
        }
    }

    const std::string& name() const override { return m_real.name(); }
    Clock& clock() override { return m_real.clock(); }
    Network& network() override { return *this; }
    Disk& disk() override { return m_real.disk(); }
    Random& random() override { return m_real.random(); }
    Tracer& trace() override { return m_real.trace(); }

    Result<std::unique_ptr<Listener>> listen(SocketAddress, StreamCallback) override
    {
        return fail(ErrorKind::Unsupported, "");
    }
    Result<std::unique_ptr<DatagramSocket>> bindDatagrams(SocketAddress, DatagramCallback) override
    {
        return fail(ErrorKind::Unsupported, "");
    }
    IpAddress ownAddress() const override { return {}; }
    std::string nameOf(const SocketAddress& address) const override { return address.toString(); }

    Call resolve(Endpoint, ResolveCallback done) override
    {
        return later({}, [this, done = std::move(done)] { done(m_addresses); });
    }

    Call dial(SocketAddress to, Duration timeout, DialCallback done) override
    {
        const auto at = static_cast<std::size_t>(std::ranges::find(m_addresses, to) - m_addresses.begin());
        const auto& [word, delay] = m_manners[at];
        dialled += (dialled.isEmpty() ? "" : ", ") + QString::fromStdString(to.ip.toString()) + " at " +
            QString::number(m_real.clock().elapsed() / 1ms);
        const bool hangs = word == "hangs" || delay > timeout;
        return later(hangs ? timeout : delay, [done = std::move(done), to, hangs, answers = word == "answers"] {
            if (hangs)
                done(fail(ErrorKind::Timeout, "dial tcp " + to.toString() + ": i/o timeout"));
            else if (answers)
                done(std::make_unique<Open>(to));
            else
                done(fail(ErrorKind::Network, "dial tcp " + to.toString() + ": connect: connection refused"));
        });
    }

    QString dialled; ///< attempts with their times in ms: "1.1.1.1 at 0, ::1 at 300"

private:
    struct Open final : Stream {
        explicit Open(SocketAddress to)
            : m_to(to)
        {
        }
        void listen(Events) override { }
        void write(std::string) override { }
        void close() override { }
        std::size_t unsentBytes() const override { return 0; }
        SocketAddress local() const override { return {}; }
        SocketAddress peer() const override { return m_to; }
        SocketAddress m_to;
    };

    Call later(Duration delay, std::function<void()> what)
    {
        struct Waiting final : Pending {
            Timer timer;
        };
        auto waiting = std::make_unique<Waiting>();
        waiting->timer = m_real.clock().after(delay, std::move(what));
        return waiting;
    }

    Host& m_real;
    std::vector<SocketAddress> m_addresses;
    /// For each address, "answers", "refuses" or "hangs", and the delay.
    std::vector<std::pair<QString, Duration>> m_manners;
};

} // namespace halab::test

class DialerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void addressesAreTriedInTurn_data()
    {
        QTest::addColumn<QStringList>("manners");
        QTest::addColumn<QString>("dialled");
        QTest::addColumn<QString>("outcome");
        const auto row = [](const char* name, const QStringList& manners, const char* dialled, const char* outcome) {
            QTest::newRow(name) << manners << dialled << outcome;
        };
        row("one", {"1.1.1.1 answers 5"}, "1.1.1.1 at 0", "1.1.1.1:80");
        row("the first refuses", {"1.1.1.1 refuses 10", "1.1.1.2 answers 5"}, "1.1.1.1 at 0, 1.1.1.2 at 10",
            "1.1.1.2:80");
        row("all refuse: the first error", {"1.1.1.1 refuses 10", "1.1.1.2 refuses 5"}, "1.1.1.1 at 0, 1.1.1.2 at 10",
            "dial tcp 1.1.1.1:80: connect: connection refused");
        row("they share the time", {"1.1.1.1 hangs", "1.1.1.2 hangs", "1.1.1.3 answers 5"},
            "1.1.1.1 at 0, 1.1.1.2 at 3000, 1.1.1.3 at 6000", "1.1.1.3:80");
        row("each has two seconds",
            {"1.1.1.1 hangs", "1.1.1.2 hangs", "1.1.1.3 hangs", "1.1.1.4 hangs", "1.1.1.5 hangs", "1.1.1.6 hangs"},
            "1.1.1.1 at 0, 1.1.1.2 at 2000, 1.1.1.3 at 4000, 1.1.1.4 at 6000, 1.1.1.5 at 8000, 1.1.1.6 at 9000",
            "dial tcp 1.1.1.1:80: i/o timeout");
        row("the other family waits", {"::1 answers 200", "1.1.1.1 answers 5"}, "::1 at 0", "[::1]:80");
        row("but not for long", {"::1 hangs", "1.1.1.1 answers 5"}, "::1 at 0, 1.1.1.1 at 300", "1.1.1.1:80");
        row("nor after a refusal", {"::1 refuses 10", "1.1.1.1 answers 5"}, "::1 at 0, 1.1.1.1 at 10", "1.1.1.1:80");
        row("the first family may still win", {"::1 answers 400", "1.1.1.1 hangs"}, "::1 at 0, 1.1.1.1 at 300",
            "[::1]:80");
        row("families one after the other", {"::1 refuses 10", "1.1.1.1 refuses 10", "::2 refuses 10"},
            "::1 at 0, ::2 at 10, 1.1.1.1 at 20", "dial tcp [::1]:80: connect: connection refused");
    }
    void addressesAreTriedInTurn()
    {
        QFETCH(QStringList, manners);
        QFETCH(QString, dialled);
        QFETCH(QString, outcome);
        const auto world = makeSimulatedWorld();
        PlaceWithManners host(world->addHost({.name = "a"}), manners);
        QString got;
        const auto call = dialPlace(host, {"name", 80}, 9s, [&](Result<std::unique_ptr<Stream>> stream) {
            got = QString::fromStdString(stream ? (*stream)->peer().toString() : stream.error().message);
        });
        QVERIFY(world->runUntil([&] { return !got.isEmpty(); }, patience));
        QCOMPARE(got, outcome);
        letPass(*world, 10s); // no further attempt may follow
        QCOMPARE(host.dialled, dialled);
    }

    void aDroppedCallSaysNothing()
    {
        const auto world = makeSimulatedWorld();
        PlaceWithManners host(world->addHost({.name = "a"}), {"::1 hangs", "1.1.1.1 answers 500"});
        bool called = false;
        auto call = dialPlace(host, {"name", 80}, 9s, [&](const auto&) { called = true; });
        letPass(*world, 400ms); // both attempts are in progress
        QCOMPARE(host.dialled, QString("::1 at 0, 1.1.1.1 at 300"));
        call.reset();
        letPass(*world, 10s);
        QVERIFY(!called);
    }
};

HALAB_TEST(DialerTest, "dialer")
#include "dialer_test.moc"
