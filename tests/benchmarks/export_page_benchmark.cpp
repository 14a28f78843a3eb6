// Measures what a key in the export page's heartbeat field costs the window's thread, with the builder's default pair.
// Compares it with one export, which is the least that a key would cost if the page exported on that thread.
//
//     QT_QPA_PLATFORM=offscreen benchmark_export_page

#include "convert/cluster.h"
#include "convert/design_deployment.h"
#include "convert/export_with_diagram.h"
#include "gui/kit/theme/theme.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/export/export_settings_form.h"
#include "usage.h"

#include <QApplication>
#include <QEventLoop>
#include <QKeyEvent>
#include <QLineEdit>
#include <QTimer>

#include <cstdio>

using namespace halab;

namespace {

double threadMilliseconds() { return 1000 * benchmark::usageNow(RUSAGE_THREAD).cpu; }

void runEventLoop(int milliseconds)
{
    QEventLoop loop;
    QTimer::singleShot(milliseconds, &loop, &QEventLoop::quit);
    loop.exec();
}

void waitForTrial(const app::ExportPage& page)
{
    do
        runEventLoop(100);
    while (!page.isTrialFinished());
    runEventLoop(100); // for painting
}

} // namespace

int main(int argc, char** argv)
{
    constexpr int rounds = 3, keyIntervalMs = 150;
    const QString url = QStringLiteral("https://beat.example.org/ping/");
    const QApplication application(argc, argv);
    app::Theme::instance().apply(app::Theme::Mode::Light);
    const auto deployment = convert::readLabFiles(convert::buildCluster({.machines = 2}).files);
    app::ExportPage page;
    page.resize(1366, 768);
    if (!page.showDeployment(QStringLiteral("Pair"), app::ExportInput{deployment.value()}))
        return 1;
    page.show();
    auto* field = page.findChild<QLineEdit*>(QStringLiteral("exportHeartbeat"));
    field->setFocus();
    waitForTrial(page);

    double exporting = 0, typing = 0, showing = 0;
    for (int round = 0; round < rounds; ++round) {
        field->selectAll();
        double start = threadMilliseconds();
        for (const QChar letter : url + QString::number(round)) {
            QKeyEvent key(QEvent::KeyPress, 0, {}, letter);
            QApplication::sendEvent(field, &key);
            runEventLoop(keyIntervalMs);
        }
        typing += threadMilliseconds() - start;
        start = threadMilliseconds();
        waitForTrial(page);
        showing += threadMilliseconds() - start;
        const exports::ExportOptions options = page.settingsForm()->answers();
        start = threadMilliseconds();
        if (!convert::exportWithDiagram(*deployment, page.settingsForm()->target(), options))
            return 1;
        exporting += threadMilliseconds() - start;
    }
    const double perKey = (typing + showing) / double(rounds * (url.size() + 1));
    std::printf("one export: %.1f ms\n", exporting / rounds);
    std::printf("showing the files and their trial, once after the last key: %.1f ms\n", showing / rounds);
    std::printf("a key, with its share of that: %.1f ms, or %.3f of an export\n", perKey, perKey * rounds / exporting);
    return 0;
}
