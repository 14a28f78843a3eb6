// Tests name resolution on the real machine, using a fake resolver. Lookups are not cached, run on worker threads, and
// have a concurrency limit.

#include "host/http/listen_address.h"
#include "host/loopback/machine_timeline.h"
#include "host/loopback/names.h"
#include "host/worlds.h"
#include "support/registry.h"

#include <QObject>

#include <condition_variable>
#include <map>
#include <mutex>

using namespace halab;
using namespace halab::test;

namespace halab::test {

/// A thread-safe table of names and addresses. A lookup of "slow" blocks until releaseSlowLookups() is called.
class FakeNameResolver {
public:
    Result<std::vector<IpAddress>> operator()(const std::string& name)
    {
        std::unique_lock lock(m_mutex);
        ++m_lookupCount;
        if (name == "slow")
            m_releaseCondition.wait(lock, [this] { return m_isReleased; });
        const auto found = m_addressByName.find(name);
        if (found == m_addressByName.end())
            return fail(ErrorKind::NotFound, "lookup " + name + ": no such host");
        return std::vector{*IpAddress::parse(found->second)};
    }
    void setAddress(const std::string& name, const std::string& address)
    {
        const std::scoped_lock lock(m_mutex);
        m_addressByName[name] = address;
    }
    void releaseSlowLookups()
    {
        const std::scoped_lock lock(m_mutex);
        m_isReleased = true;
        m_releaseCondition.notify_all();
    }
    int lookupCount()
    {
        const std::scoped_lock lock(m_mutex);
        return m_lookupCount;
    }

private:
    std::mutex m_mutex;
    std::condition_variable m_releaseCondition;
    std::map<std::string, std::string> m_addressByName;
    int m_lookupCount = 0;
    bool m_isReleased = false;
};

} // namespace halab::test

class NamesTest : public QObject {
    Q_OBJECT

    struct NameServiceFixture {
        loopback::MachineTimeline timeline{MachineClocks{}};
        Trace trace{[this] { return timeline.wall(); }};
        /// The fake that answers the name lookups. It is a shared_ptr because lookup threads may outlive the fixture.
        std::shared_ptr<FakeNameResolver> resolver = std::make_shared<FakeNameResolver>();
        loopback::AsyncResolver nameService{
            timeline.reactor(), trace, [resolver = resolver](const auto& name) { return (*resolver)(name); }};

        /// Resolves `name`, and later appends its first address or the error message to `answers`.
        Call startLookup(const std::string& name, QStringList& answers)
        {
            return nameService.resolve({name, 80}, [&answers](const Result<std::vector<SocketAddress>>& found) {
                answers << QString::fromStdString(found ? found->front().toString() : found.error().message);
            });
        }
    };

private Q_SLOTS:
    void doesNotCacheLookups()
    {
        NameServiceFixture fixture;
        QStringList answers;
        for (const char* address : {"10.0.0.1", "10.0.0.2", "::2"}) {
            fixture.resolver->setAddress("target", address);
            const auto before = answers.size();
            const auto call = fixture.startLookup("target", answers);
            QCOMPARE(answers.size(), before); // the callback is never synchronous
            QVERIFY(QTest::qWaitFor([&] { return answers.size() > before; }, 60'000));
        }
        const auto call = fixture.startLookup("other", answers);
        QVERIFY(QTest::qWaitFor([&] { return answers.size() == 4; }, 60'000));
        QCOMPARE(answers.join(" | "), QString("10.0.0.1:80 | 10.0.0.2:80 | [::2]:80 | lookup other: no such host"));
    }

    void limitsConcurrentLookups()
    {
        NameServiceFixture fixture;
        fixture.resolver->setAddress("slow", "10.0.0.1");
        fixture.resolver->setAddress("quick", "10.0.0.2");
        const int limit = loopback::AsyncResolver::concurrentLookupsMax;
        QStringList answers;
        std::vector<Call> calls;
        for (int i = 0; i < limit; ++i)
            calls.push_back(fixture.startLookup("slow", answers));
        calls.push_back(fixture.startLookup("never asked", answers));
        calls.push_back(fixture.startLookup("quick", answers));
        QVERIFY(QTest::qWaitFor([&] { return fixture.resolver->lookupCount() == limit; }, 60'000));
        calls[0].reset(); // running: its result is discarded
        calls[static_cast<std::size_t>(limit)].reset(); // queued: it never starts
        fixture.resolver->releaseSlowLookups();
        QVERIFY(QTest::qWaitFor([&] { return answers.size() == limit; }, 60'000));
        QCOMPARE(answers.count("10.0.0.2:80"), 1);
        QCOMPARE(answers.count("10.0.0.1:80"), limit - 1);
        QCOMPARE(fixture.resolver->lookupCount(), limit + 1);
    }

    void serviceCanBeDestroyedDuringLookup()
    {
        QStringList answers;
        Call call;
        std::shared_ptr<FakeNameResolver> resolver;
        {
            NameServiceFixture fixture;
            resolver = fixture.resolver;
            call = fixture.startLookup("slow", answers);
            QVERIFY(QTest::qWaitFor([&] { return resolver->lookupCount() == 1; }, 60'000));
        }
        resolver->releaseSlowLookups();
        // The thread releases the resolver after producing its result, which must be discarded.
        QVERIFY(QTest::qWaitFor([&] { return resolver.use_count() == 1; }, 60'000));
        QCoreApplication::processEvents();
        QVERIFY(answers.isEmpty());
    }

    void callbackInheritsTraceCause()
    {
        NameServiceFixture fixture;
        const auto cause = Tracer(fixture.trace, "test").record("cause");
        std::optional<EventId> callbackCause;
        Call call;
        {
            const Trace::Because because(fixture.trace, cause);
            call = fixture.nameService.resolve(
                {"x", 1}, [&](const auto&) { callbackCause = fixture.trace.currentCause(); });
        }
        QVERIFY(QTest::qWaitFor([&] { return callbackCause.has_value(); }, 60'000));
        QCOMPARE(*callbackCause, cause);
    }

    void rejectsNamesThatGoRejects_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : {"127.1", "0x7f000001", "2130706433", ""})
            QTest::newRow(name) << QString(name);
    }
    void rejectsNamesThatGoRejects()
    {
        QFETCH(QString, name);
        const auto found = loopback::lookUp(name.toStdString());
        QVERIFY(!found);
        QCOMPARE(found.error().message, "lookup " + name.toStdString() + ": no such host");
    }

    void parsesListenAddress_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("inLab");
        QTest::addColumn<QString>("onMachine");
        const auto addRow = [](const char* text, const char* inLab, const char* onMachine) {
            QTest::newRow(text) << text << inLab << onMachine;
        };
        addRow(":9090", "0.0.0.0:9090", "0.0.0.0:9090");
        addRow("127.0.0.1:9090", "127.0.0.1:9090", "127.0.0.1:9090");
        addRow("[::]:9090", "[::]:9090", "[::]:9090");
        addRow("[::1]:9090", "[::1]:9090", "[::1]:9090");
        addRow("localhost:9090", "127.0.0.1:9090", "127.0.0.1:9090");
        addRow(
            "::1:9090", "address ::1:9090: too many colons in address", "address ::1:9090: too many colons in address");
        addRow("9090", "address 9090: missing port in address", "address 9090: missing port in address");
        addRow("127.0.0.1:web", "lookup tcp/web: unknown port", "lookup tcp/web: unknown port");
        addRow("127.1:9090", "listen tcp: lookup 127.1: no such host", "listen tcp: lookup 127.1: no such host");
    }
    void parsesListenAddress()
    {
        QFETCH(QString, text);
        QFETCH(QString, inLab);
        QFETCH(QString, onMachine);
        const auto world = makeSimulatedWorld();
        const auto machine = makeMachineHost();
        const auto parseOn = [&](Host& host) {
            const auto address = http::parseListenAddress(host, text.toStdString());
            return QString::fromStdString(address ? address->toString() : address.error().message);
        };
        QCOMPARE(parseOn(world->addHost({.name = "a"})), inLab);
        QCOMPARE(parseOn(machine->host()), onMachine);
    }
};

HALAB_TEST(NamesTest, "names")
#include "names_test.moc"
