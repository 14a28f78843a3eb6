#pragma once

// A scripted sample class for tests of the teacher's views.

#include "app/lab_window.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/class_page.h"

#include <array>
#include <string>
#include <vector>

namespace halab::test {

/// Adds 24 students who joined 20 minutes before `now`. Some are stuck, some are done, and one is disconnected.
inline void fillClass(classroom::Roster& roster, Time now)
{
    using namespace std::chrono_literals;
    const std::array names{"Anna", "Ben", "Chiara", "Deniz", "Emil", "Fatou", "Goran", "Hanna", "Iris", "Jonas", "Kofi",
        "Lena", "Mats", "Nour", "Olga", "Paul", "Quentin", "Rosa", "Samir", "Tess", "Umut", "Vera", "Wim", "Xenia"};
    const std::array steps{4, 2, 3, 2, 1, 4, 3, 2, 2, 1, 2, 4, 1, 3, 2, 2, 0, 1, 4, 2, 3, 2, 1, 4};
    const std::array wrongAnswers{"no-alert", "silence", "unreachable"};
    std::vector<std::string> tickets;
    for (const char* name : names)
        tickets.push_back(
            roster.join({.name = name, .ticket = {}}, now - 20min).value_or(classroom::JoinResponse()).ticket);
    const auto report = [&](std::size_t i, int step, Time at, const char* whyAnswer) {
        classroom::StudentProgress progress{
            .lab = "lose-one-prometheus", .step = step, .stepCount = 4, .points = step * 24, .checksPassed = step * 2};
        progress.answers["notifications"] = {.value = std::to_string(i % 3 == 0 ? 1
                                                     : i % 7 == 0               ? 4
                                                                                : 2),
            .isRight = i % 3 == 0};
        if (whyAnswer)
            progress.answers["why"] = {.value = whyAnswer, .isRight = step > 2};
        (void)roster.report({.ticket = tickets[i], .lastCommandNumber = 0, .progress = progress}, at);
    };
    for (std::size_t i = 0; i < names.size(); ++i) {
        const char* whyAnswer = steps[i] > 2 ? "log" : steps[i] == 2 ? wrongAnswers[i % wrongAnswers.size()] : nullptr;
        for (int step = 0; step <= steps[i]; ++step)
            report(i, step, now - 18min + step * 3min, step == steps[i] ? whyAnswer : nullptr);
        report(i, steps[i], i == 16 ? now - 2min : now, whyAnswer);
    }
    // Give recent activity to every student who should not count as stuck.
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (i == 8 || i == 12 || i == 21 || i == 16)
            continue;
        classroom::StudentProgress progress = roster.seats().at(int(i) + 1).progress;
        ++progress.checksPassed;
        (void)roster.report({.ticket = tickets[i], .lastCommandNumber = 0, .progress = progress}, now);
    }
    (void)roster.markAbsentSeats(now);
}

/// Opens a class on a free loopback port, adds the sample students and shows `page`.
inline void openFilledClass(app::ClassHost& desk, app::ClassPage& page)
{
    const classroom::ClassTask task{.lab = "lose-one-prometheus", .timing = "classroom", .step = 0};
    QVERIFY(
        desk.open({IpAddress::v4(127, 0, 0, 1), 0}, task, LabWindow::labs().toStdString() + "/lose-one-prometheus"));
    fillClass(desk.roster(), desk.now());
    page.resize(1440, 900);
    page.show();
    page.setFilter(app::ClassPage::Filter::All);
    app::flushLayoutRequests();
}

} // namespace halab::test
