// A simulated student for classroom tests, which start thirty of them. It reports random progress and occasionally
// drops its connection.
//
//     class_student ADDRESS NAME SEED
//
// Commands on standard input: "points N" finishes the exercise with N points, and "lose" drops the connection and
// rejoins. The program exits at the end of input.

#include "classroom/class_client.h"
#include "classroom/join_code.h"
#include "host/random.h"
#include "host/world.h"
#include "support/host_class_transport.h"

#include <QCoreApplication>
#include <QSocketNotifier>
#include <QTimer>

#include <charconv>
#include <cstdio>
#include <memory>
#include <string>
#include <unistd.h>

using namespace halab;

namespace {

class SimulatedStudent {
public:
    SimulatedStudent(Endpoint endpoint, std::string name, std::uint64_t seed)
        : m_teacherEndpoint(std::move(endpoint))
        , m_name(std::move(name))
        , m_random(seed)
    {
        m_progress.lab = "lose-one-prometheus";
        m_progress.stepCount = 4;
        m_progress.step = 0;
        m_workTimer.callOnTimeout([this] { makeRandomProgress(); });
        m_workTimer.start(workIntervalMs);
        joinClass();
    }

    void handleCommand(const std::string& line)
    {
        constexpr std::string_view points = "points ";
        if (line == "lose")
            dropAndReconnect();
        if (!line.starts_with(points))
            return;
        m_workTimer.stop(); // keep the progress stable while the test checks it
        std::from_chars(line.data() + points.size(), line.data() + line.size(), m_progress.points);
        // Mark this run as finished. Otherwise the class would count the points of an earlier run that finished by
        // chance.
        m_progress.step = m_progress.stepCount;
        m_attendance->setProgress(m_progress);
    }

private:
    static constexpr int workIntervalMs = 300;

    void joinClass()
    {
        m_attendance =
            std::make_unique<classroom::ClassClient>(test::makeHostTransport(m_machine->host(), m_teacherEndpoint),
                classroom::JoinRequest{.name = m_name, .ticket = m_ticket},
                classroom::ClassClient::Callbacks{
                    .onJoined = [this](const classroom::JoinResponse& welcome) { m_ticket = welcome.ticket; },
                    .onCommand = {},
                    .onFrozenChanged = {},
                    .onConnectionLost = {},
                    .onReconnected = {},
                    .onEnded = {},
                    .onWatchedChanged = {},
                    .captureLabPreview = [this] { return sampleLabView(); }});
        m_attendance->setProgress(m_progress);
    }

    classroom::LabPreview sampleLabView() const
    {
        return {.elapsedSeconds = m_progress.checksPassed,
            .lastMessage = m_name + " looks at this.",
            .nodes =
                {{.name = "prometheus-1", .kind = "prometheus", .state = "running", .statusText = "3 of 4 targets up"},
                    {.name = "alertmanager-1",
                        .kind = "alertmanager",
                        .state = "running",
                        .statusText = "ready",
                        .position = 0}},
            .links = {{.from = 0, .to = 1, .layer = "alert", .isBusy = true}},
            .checks = {}};
    }

    /// Drops the connection without a leave message, like a pulled cable, and rejoins.
    void dropAndReconnect()
    {
        m_attendance.reset();
        m_machine = makeMachineHost();
        joinClass();
    }

    void makeRandomProgress()
    {
        constexpr std::uint64_t disconnectOneIn = 40, stepsAndDone = 5;
        if (!m_ticket.empty() && m_random.below(disconnectOneIn) == 0)
            return dropAndReconnect();
        m_progress.step = static_cast<int>(m_random.below(stepsAndDone));
        m_progress.checksPassed += 1;
        m_progress.answers["why"] = {
            .value = m_random.below(2) == 0 ? "it never got the alert" : "the alert was silenced"};
        m_attendance->setProgress(m_progress);
    }

    Endpoint m_teacherEndpoint;
    std::string m_name, m_ticket;
    Random m_random;
    classroom::StudentProgress m_progress;
    std::unique_ptr<MachineHost> m_machine = makeMachineHost();
    std::unique_ptr<classroom::ClassClient> m_attendance;
    QTimer m_workTimer;
};

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const auto endpoint =
        argc == 4 ? classroom::parseClassAddress(argv[1]) : Result<Endpoint>(fail(ErrorKind::InvalidInput, "usage"));
    if (!endpoint) {
        std::fputs("usage: class_student ADDRESS NAME SEED\n", stderr);
        return 2;
    }
    SimulatedStudent student(*endpoint, argv[2], std::strtoull(argv[3], nullptr, 10));
    std::string buffer;
    QSocketNotifier input(STDIN_FILENO, QSocketNotifier::Read);
    QObject::connect(&input, &QSocketNotifier::activated, [&] {
        char bytes[256];
        const auto count = ::read(STDIN_FILENO, bytes, sizeof bytes);
        if (count <= 0)
            return QCoreApplication::quit();
        buffer.append(bytes, static_cast<std::size_t>(count));
        for (auto end = buffer.find('\n'); end != std::string::npos; end = buffer.find('\n')) {
            student.handleCommand(buffer.substr(0, end));
            buffer.erase(0, end + 1);
        }
    });
    return QCoreApplication::exec();
}
