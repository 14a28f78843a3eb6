#include "gui/kit/platform/running.h"

#include <QCoreApplication>
#include <QSocketNotifier>

#include <csignal>
#include <cstdint>
#include <sys/eventfd.h>
#include <unistd.h>

namespace halab::app {

namespace {

/// An eventfd that wakes the event loop. write() is one of the few calls that are safe in a signal handler.
int quitEventFd = -1;

void onQuitSignal(int)
{
    const std::uint64_t increment = 1;
    if (::write(quitEventFd, &increment, sizeof increment) < 0)
        ::_exit(1);
}

} // namespace

void quitOnSignals()
{
    quitEventFd = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    auto* notifier = new QSocketNotifier(quitEventFd, QSocketNotifier::Read, qApp);
    QObject::connect(notifier, &QSocketNotifier::activated, qApp, [notifier] {
        notifier->setEnabled(false);
        QCoreApplication::exit(0);
    });
    for (const int signalNumber : {SIGTERM, SIGINT, SIGHUP}) {
        struct sigaction previous {
        }, quit{};
        quit.sa_handler = onQuitSignal;
        quit.sa_flags = static_cast<int>(SA_RESETHAND) | SA_RESTART;
        ::sigaction(signalNumber, nullptr, &previous);
        if (previous.sa_handler != SIG_IGN) // keep ignored signals ignored, as nohup requires
            ::sigaction(signalNumber, &quit, nullptr);
    }
}

} // namespace halab::app
