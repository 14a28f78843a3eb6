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
int signalled = -1;

void onQuitSignal(int)
{
    const std::uint64_t one = 1;
    if (::write(signalled, &one, sizeof one) < 0)
        ::_exit(1);
}

} // namespace

void quitOnSignals()
{
    signalled = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    auto* notifier = new QSocketNotifier(signalled, QSocketNotifier::Read, qApp);
    QObject::connect(notifier, &QSocketNotifier::activated, qApp, [notifier] {
        notifier->setEnabled(false);
        QCoreApplication::exit(0);
    });
    for (const int number : {SIGTERM, SIGINT, SIGHUP}) {
        struct sigaction before {
        }, quit{};
        quit.sa_handler = onQuitSignal;
        quit.sa_flags = static_cast<int>(SA_RESETHAND) | SA_RESTART;
        ::sigaction(number, nullptr, &before);
        if (before.sa_handler != SIG_IGN) // keep ignored signals ignored, as nohup requires
            ::sigaction(number, &quit, nullptr);
    }
}

} // namespace halab::app
