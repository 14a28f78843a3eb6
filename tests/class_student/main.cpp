// A simulated student for classroom tests, which start thirty of them. It reports random progress and occasionally
// drops its connection.
//
//     class_student ADDRESS NAME SEED
//
// Commands on standard input: "points N" finishes the exercise with N points, and "lose" drops the connection and
// rejoins. The program exits at the end of input.

#include "classroom/attendance.h"
#include "classroom/code.h"
#include "host/random.h"
#include "host/world.h"
#include "support/host_line.h"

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

class Pupil {
public:
    Pupil(Endpoint place, std::string name, std::uint64_t seed)
        : m_place(std::move(place))
        , m_name(std::move(name))
        , m_chance(seed)
    {
        m_progress.lab = "lose-one-prometheus";
        m_progress.steps = 4;
        m_progress.step = 0;
        m_work.callOnTimeout([this] { work(); });
        m_work.start(workMs);
        sit();
    }

    void obey(const std::string& line)
    {
        constexpr std::string_view points = "points ";
        if (line == "lose")
            lose();
        if (!line.starts_with(points))
            return;
        m_work.stop(); // keep the progress stable while the test checks it
        std::from_chars(line.data() + points.size(), line.data() + line.size(), m_progress.points);
        m_progress.step = m_progress.steps; // otherwise an earlier run that finished by chance would count
        m_attendance->tell(m_progress);
    }

private:
    static constexpr int workMs = 300;

    void sit()
    {
        m_attendance = std::make_unique<classroom::Attendance>(test::lineOf(m_machine->host(), m_place),
            classroom::Joining{.name = m_name, .ticket = m_ticket},
            classroom::Attendance::Events{
                .joined = [this](const classroom::Welcome& welcome) { m_ticket = welcome.ticket; },
                .ordered = {},
                .frozen = {},
                .lost = {},
                .back = {},
                .ended = {},
                .watched = {},
                .picture = [this] { return picture(); }});
        m_attendance->tell(m_progress);
    }

    classroom::Picture picture() const
    {
        return {.seconds = m_progress.passed,
            .said = m_name + " looks at this.",
            .nodes = {{.name = "prometheus-1", .kind = "prometheus", .state = "running", .about = "3 of 4 targets up"},
                {.name = "alertmanager-1",
                    .kind = "alertmanager",
                    .state = "running",
                    .about = "ready",
                    .position = 0}},
            .links = {{.from = 0, .to = 1, .layer = "alert", .isBusy = true}},
            .checks = {}};
    }

    /// Drops the connection without a leave message, like a pulled cable, and rejoins.
    void lose()
    {
        m_attendance.reset();
        m_machine = makeMachineHost();
        sit();
    }

    void work()
    {
        constexpr std::uint64_t oneIn = 40, stepsAndDone = 5;
        if (!m_ticket.empty() && m_chance.below(oneIn) == 0)
            return lose();
        m_progress.step = static_cast<int>(m_chance.below(stepsAndDone));
        m_progress.passed += 1;
        m_progress.answers["why"] = {
            .value = m_chance.below(2) == 0 ? "it never got the alert" : "the alert was silenced"};
        m_attendance->tell(m_progress);
    }

    Endpoint m_place;
    std::string m_name, m_ticket;
    Random m_chance;
    classroom::Progress m_progress;
    std::unique_ptr<MachineHost> m_machine = makeMachineHost();
    std::unique_ptr<classroom::Attendance> m_attendance;
    QTimer m_work;
};

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const auto place =
        argc == 4 ? classroom::placeOf(argv[1]) : Result<Endpoint>(fail(ErrorKind::InvalidInput, "usage"));
    if (!place) {
        std::fputs("usage: class_student ADDRESS NAME SEED\n", stderr);
        return 2;
    }
    Pupil pupil(*place, argv[2], std::strtoull(argv[3], nullptr, 10));
    std::string typed;
    QSocketNotifier input(STDIN_FILENO, QSocketNotifier::Read);
    QObject::connect(&input, &QSocketNotifier::activated, [&] {
        char bytes[256];
        const auto count = ::read(STDIN_FILENO, bytes, sizeof bytes);
        if (count <= 0)
            return QCoreApplication::quit();
        typed.append(bytes, static_cast<std::size_t>(count));
        for (auto end = typed.find('\n'); end != std::string::npos; end = typed.find('\n')) {
            pupil.obey(typed.substr(0, end));
            typed.erase(0, end + 1);
        }
    });
    return QCoreApplication::exec();
}
