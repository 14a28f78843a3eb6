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
class NamesOfTheTest {
public:
    Result<std::vector<IpAddress>> operator()(const std::string& name)
    {
        std::unique_lock lock(m_mutex);
        ++m_asked;
        if (name == "slow")
            m_released.wait(lock, [this] { return m_isReleased; });
        const auto found = m_places.find(name);
        if (found == m_places.end())
            return fail(ErrorKind::NotFound, "lookup " + name + ": no such host");
        return std::vector{*IpAddress::parse(found->second)};
    }
    void set(const std::string& name, const std::string& address)
    {
        const std::scoped_lock lock(m_mutex);
        m_places[name] = address;
    }
    void release()
    {
        const std::scoped_lock lock(m_mutex);
        m_isReleased = true;
        m_released.notify_all();
    }
    int asked()
    {
        const std::scoped_lock lock(m_mutex);
        return m_asked;
    }

private:
    std::mutex m_mutex;
    std::condition_variable m_released;
    std::map<std::string, std::string> m_places;
    int m_asked = 0;
    bool m_isReleased = false;
};

} // namespace halab::test

class NamesTest : public QObject {
    Q_OBJECT

    struct Machine {
        loopback::MachineTimeline timeline{MachineClocks{}};
        Trace trace{[this] { return timeline.wall(); }};
        /// Shared, because lookup threads may outlive the fixture.
        std::shared_ptr<NamesOfTheTest> resolver = std::make_shared<NamesOfTheTest>();
        loopback::NameService names{
            timeline.reactor(), trace, [resolver = resolver](const auto& name) { return (*resolver)(name); }};

        /// Resolves `name`, and later appends its first address or the error message to `answers`.
        Call ask(const std::string& name, QStringList& answers)
        {
            return names.resolve({name, 80}, [&answers](const Result<std::vector<SocketAddress>>& found) {
                answers << QString::fromStdString(found ? found->front().toString() : found.error().message);
            });
        }
    };

private Q_SLOTS:
    void nothingIsRemembered()
    {
        Machine machine;
        QStringList answers;
        for (const char* place : {"10.0.0.1", "10.0.0.2", "::2"}) {
            machine.resolver->set("target", place);
            const auto before = answers.size();
            const auto call = machine.ask("target", answers);
            QCOMPARE(answers.size(), before); // the callback is never synchronous
            QVERIFY(QTest::qWaitFor([&] { return answers.size() > before; }, 60'000));
        }
        const auto call = machine.ask("other", answers);
        QVERIFY(QTest::qWaitFor([&] { return answers.size() == 4; }, 60'000));
        QCOMPARE(answers.join(" | "), QString("10.0.0.1:80 | 10.0.0.2:80 | [::2]:80 | lookup other: no such host"));
    }

    void questionsAreBounded()
    {
        Machine machine;
        machine.resolver->set("slow", "10.0.0.1");
        machine.resolver->set("quick", "10.0.0.2");
        const int most = loopback::NameService::questionsMax;
        QStringList answers;
        std::vector<Call> calls;
        for (int i = 0; i < most; ++i)
            calls.push_back(machine.ask("slow", answers));
        calls.push_back(machine.ask("never asked", answers));
        calls.push_back(machine.ask("quick", answers));
        QVERIFY(QTest::qWaitFor([&] { return machine.resolver->asked() == most; }, 60'000));
        calls[0].reset(); // running: its result is discarded
        calls[static_cast<std::size_t>(most)].reset(); // queued: it never starts
        machine.resolver->release();
        QVERIFY(QTest::qWaitFor([&] { return answers.size() == most; }, 60'000));
        QCOMPARE(answers.count("10.0.0.2:80"), 1);
        QCOMPARE(answers.count("10.0.0.1:80"), most - 1);
        QCOMPARE(machine.resolver->asked(), most + 1);
    }

    void aServiceMayEndBeforeItsAnswers()
    {
        QStringList answers;
        Call call;
        std::shared_ptr<NamesOfTheTest> resolver;
        {
            Machine machine;
            resolver = machine.resolver;
            call = machine.ask("slow", answers);
            QVERIFY(QTest::qWaitFor([&] { return resolver->asked() == 1; }, 60'000));
        }
        resolver->release();
        // The thread releases the resolver after producing its result, which must be discarded.
        QVERIFY(QTest::qWaitFor([&] { return resolver.use_count() == 1; }, 60'000));
        QCoreApplication::processEvents();
        QVERIFY(answers.isEmpty());
    }

    void theCauseComesBack()
    {
        Machine machine;
        const auto cause = Tracer(machine.trace, "test").record("cause");
        std::optional<EventId> seen;
        Call call;
        {
            const Trace::Because because(machine.trace, cause);
            call = machine.names.resolve({"x", 1}, [&](const auto&) { seen = machine.trace.currentCause(); });
        }
        QVERIFY(QTest::qWaitFor([&] { return seen.has_value(); }, 60'000));
        QCOMPARE(*seen, cause);
    }

    void whatIsNoNameForGo_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : {"127.1", "0x7f000001", "2130706433", ""})
            QTest::newRow(name) << QString(name);
    }
    void whatIsNoNameForGo()
    {
        QFETCH(QString, name);
        const auto found = loopback::lookUp(name.toStdString());
        QVERIFY(!found);
        QCOMPARE(found.error().message, "lookup " + name.toStdString() + ": no such host");
    }

    void listenAddresses_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("inLab");
        QTest::addColumn<QString>("onMachine");
        const auto row = [](const char* text, const char* inLab, const char* onMachine) {
            QTest::newRow(text) << text << inLab << onMachine;
        };
        row(":9090", "0.0.0.0:9090", "0.0.0.0:9090");
        row("127.0.0.1:9090", "127.0.0.1:9090", "127.0.0.1:9090");
        row("[::]:9090", "[::]:9090", "[::]:9090");
        row("[::1]:9090", "[::1]:9090", "[::1]:9090");
        row("localhost:9090", "127.0.0.1:9090", "127.0.0.1:9090");
        row("::1:9090", "address ::1:9090: too many colons in address", "address ::1:9090: too many colons in address");
        row("9090", "address 9090: missing port in address", "address 9090: missing port in address");
        row("127.0.0.1:web", "lookup tcp/web: unknown port", "lookup tcp/web: unknown port");
        row("127.1:9090", "listen tcp: lookup 127.1: no such host", "listen tcp: lookup 127.1: no such host");
    }
    void listenAddresses()
    {
        QFETCH(QString, text);
        QFETCH(QString, inLab);
        QFETCH(QString, onMachine);
        const auto world = makeSimulatedWorld();
        const auto machine = makeMachineHost();
        const auto shown = [&](Host& host) {
            const auto address = http::parseListenAddress(host, text.toStdString());
            return QString::fromStdString(address ? address->toString() : address.error().message);
        };
        QCOMPARE(shown(world->addHost({.name = "a"})), inLab);
        QCOMPARE(shown(machine->host()), onMachine);
    }
};

HALAB_TEST(NamesTest, "names")
#include "names_test.moc"
