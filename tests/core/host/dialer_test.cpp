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

/// A fake host whose connection attempts follow a script. Every name resolves to all addresses in the script. Example
/// lines: "::1 answers 5" connects after 5 ms, "1.1.1.1 refuses 10" fails after 10 ms, and "1.1.1.1 hangs" times out.
class ScriptedDialHost final : public Host, public Network {
public:
    ScriptedDialHost(Host& delegate, const QStringList& script)
        : m_delegate(delegate)
    {
        for (const auto& line : script) {
            const auto words = line.split(' ');
            m_addresses.push_back({*IpAddress::parse(words[0].toStdString()), 80});
            m_behaviours.emplace_back(words[1], std::chrono::milliseconds{words.value(2).toInt()});
        }
    }

    const std::string& name() const override { return m_delegate.name(); }
    Clock& clock() override { return m_delegate.clock(); }
    Network& network() override { return *this; }
    Disk& disk() override { return m_delegate.disk(); }
    Random& random() override { return m_delegate.random(); }
    Tracer& trace() override { return m_delegate.trace(); }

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
        return callAfter({}, [this, done = std::move(done)] { done(m_addresses); });
    }

    Call dial(SocketAddress to, Duration timeout, DialCallback done) override
    {
        const auto index = static_cast<std::size_t>(std::ranges::find(m_addresses, to) - m_addresses.begin());
        const auto& [behaviour, delay] = m_behaviours[index];
        dialLog += (dialLog.isEmpty() ? "" : ", ") + QString::fromStdString(to.ip.toString()) + " at " +
            QString::number(m_delegate.clock().elapsed() / 1ms);
        const bool hangs = behaviour == "hangs" || delay > timeout;
        return callAfter(
            hangs ? timeout : delay, [done = std::move(done), to, hangs, answers = behaviour == "answers"] {
                if (hangs)
                    done(fail(ErrorKind::Timeout, "dial tcp " + to.toString() + ": i/o timeout"));
                else if (answers)
                    done(std::make_unique<StubStream>(to));
                else
                    done(fail(ErrorKind::Network, "dial tcp " + to.toString() + ": connect: connection refused"));
            });
    }

    QString dialLog; ///< attempts with their times in ms: "1.1.1.1 at 0, ::1 at 300"

private:
    struct StubStream final : Stream {
        explicit StubStream(SocketAddress to)
            : m_peerAddress(to)
        {
        }
        void listen(Events) override { }
        void write(std::string) override { }
        void close() override { }
        std::size_t unsentBytes() const override { return 0; }
        SocketAddress local() const override { return {}; }
        SocketAddress peer() const override { return m_peerAddress; }
        SocketAddress m_peerAddress;
    };

    Call callAfter(Duration delay, std::function<void()> callback)
    {
        struct PendingTimer final : Pending {
            Timer timer;
        };
        auto waiting = std::make_unique<PendingTimer>();
        waiting->timer = m_delegate.clock().after(delay, std::move(callback));
        return waiting;
    }

    Host& m_delegate;
    std::vector<SocketAddress> m_addresses;
    /// How each address reacts to a connection attempt ("answers", "refuses" or "hangs"), and after what delay.
    std::vector<std::pair<QString, Duration>> m_behaviours;
};

} // namespace halab::test

class DialerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void triesAddressesLikeGoDialer_data()
    {
        QTest::addColumn<QStringList>("script");
        QTest::addColumn<QString>("expectedDialLog");
        QTest::addColumn<QString>("outcome");
        const auto addRow = [](const char* name, const QStringList& script, const char* dialled, const char* outcome) {
            QTest::newRow(name) << script << dialled << outcome;
        };
        addRow("one", {"1.1.1.1 answers 5"}, "1.1.1.1 at 0", "1.1.1.1:80");
        addRow("the first refuses", {"1.1.1.1 refuses 10", "1.1.1.2 answers 5"}, "1.1.1.1 at 0, 1.1.1.2 at 10",
            "1.1.1.2:80");
        addRow("all refuse: the first error", {"1.1.1.1 refuses 10", "1.1.1.2 refuses 5"},
            "1.1.1.1 at 0, 1.1.1.2 at 10", "dial tcp 1.1.1.1:80: connect: connection refused");
        addRow("they share the time", {"1.1.1.1 hangs", "1.1.1.2 hangs", "1.1.1.3 answers 5"},
            "1.1.1.1 at 0, 1.1.1.2 at 3000, 1.1.1.3 at 6000", "1.1.1.3:80");
        addRow("each has two seconds",
            {"1.1.1.1 hangs", "1.1.1.2 hangs", "1.1.1.3 hangs", "1.1.1.4 hangs", "1.1.1.5 hangs", "1.1.1.6 hangs"},
            "1.1.1.1 at 0, 1.1.1.2 at 2000, 1.1.1.3 at 4000, 1.1.1.4 at 6000, 1.1.1.5 at 8000, 1.1.1.6 at 9000",
            "dial tcp 1.1.1.1:80: i/o timeout");
        addRow("the other family waits", {"::1 answers 200", "1.1.1.1 answers 5"}, "::1 at 0", "[::1]:80");
        addRow("but not for long", {"::1 hangs", "1.1.1.1 answers 5"}, "::1 at 0, 1.1.1.1 at 300", "1.1.1.1:80");
        addRow("nor after a refusal", {"::1 refuses 10", "1.1.1.1 answers 5"}, "::1 at 0, 1.1.1.1 at 10", "1.1.1.1:80");
        addRow("the first family may still win", {"::1 answers 400", "1.1.1.1 hangs"}, "::1 at 0, 1.1.1.1 at 300",
            "[::1]:80");
        addRow("families one after the other", {"::1 refuses 10", "1.1.1.1 refuses 10", "::2 refuses 10"},
            "::1 at 0, ::2 at 10, 1.1.1.1 at 20", "dial tcp [::1]:80: connect: connection refused");
    }
    void triesAddressesLikeGoDialer()
    {
        QFETCH(QStringList, script);
        QFETCH(QString, expectedDialLog);
        QFETCH(QString, outcome);
        const auto world = makeSimulatedWorld();
        ScriptedDialHost host(world->addHost({.name = "a"}), script);
        QString result;
        const auto call = dialEndpoint(host, {"name", 80}, 9s, [&](Result<std::unique_ptr<Stream>> stream) {
            result = QString::fromStdString(stream ? (*stream)->peer().toString() : stream.error().message);
        });
        QVERIFY(world->runUntil([&] { return !result.isEmpty(); }, patience));
        QCOMPARE(result, outcome);
        letPass(*world, 10s); // no further attempt may follow
        QCOMPARE(host.dialLog, expectedDialLog);
    }

    void cancelledDialDoesNotInvokeCallback()
    {
        const auto world = makeSimulatedWorld();
        ScriptedDialHost host(world->addHost({.name = "a"}), {"::1 hangs", "1.1.1.1 answers 500"});
        bool called = false;
        auto call = dialEndpoint(host, {"name", 80}, 9s, [&](const auto&) { called = true; });
        letPass(*world, 400ms); // both attempts are in progress
        QCOMPARE(host.dialLog, QString("::1 at 0, 1.1.1.1 at 300"));
        call.reset();
        letPass(*world, 10s);
        QVERIFY(!called);
    }
};

HALAB_TEST(DialerTest, "dialer")
#include "dialer_test.moc"
