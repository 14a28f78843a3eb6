#include "gui/learn/report/report_pictures.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/past_messages.h"
#include "gui/views/topology/topology_view.h"

#include <memory>
#include <set>

namespace halab::app {

namespace {

constexpr QSize pictureSize{760, 400};
/// The report's topology picture for an event shows the lab this long after the event. At the event's exact time, the
/// change wouldn't be visible yet.
constexpr auto pictureDelay = std::chrono::milliseconds{300};

} // namespace

QString pictureName(std::size_t step, std::size_t moment)
{
    return QStringLiteral("picture-%1-%2").arg(step + 1).arg(moment + 1);
}

std::vector<ReportPicture> renderReportPictures(
    const lab::Recording& recording, const lab::RecordingSummary& report, bool withDark)
{
    std::set<Time> times;
    for (const auto& step : report.steps)
        for (const auto& moment : step.decisiveMoments)
            times.insert(moment.at + pictureDelay);
    const auto recorded = lab::picturesAt(recording, times, pastMessageTravelTime);
    std::vector<ReportPicture> out;
    TopologyView view;
    view.setAlwaysFitted(true);
    view.resize(pictureSize);
    const auto draw = [&](QImage ReportPicture::*image) {
        std::size_t next = 0;
        for (const auto& step : report.steps) {
            for (const auto& moment : step.decisiveMoments) {
                const auto at = moment.at + pictureDelay;
                view.clear();
                view.showSnapshot(std::make_shared<const lab::Snapshot>(recorded.at(at).snapshot));
                view.showMessages(messagesAt(recorded.at(at).recentEvents, at));
                out[next++].*image = view.grab().toImage().convertToFormat(QImage::Format_RGB888);
            }
        }
    };
    for (std::size_t i = 0; i < report.steps.size(); ++i) {
        const auto& step = report.steps[i];
        for (std::size_t m = 0; m < step.decisiveMoments.size(); ++m)
            out.push_back({.name = pictureName(i, m),
                .caption = QStringLiteral("%1  %2").arg(labTime(step.decisiveMoments[m].at, report.lab.startedAt),
                    sanitizeLine(step.decisiveMoments[m].text)),
                .light = {},
                .dark = {},
                .size = pictureSize});
    }
    if (withDark) {
        Theme::instance().apply(Theme::Mode::Dark);
        draw(&ReportPicture::dark);
    }
    Theme::instance().apply(Theme::Mode::Light);
    draw(&ReportPicture::light);
    return out;
}

} // namespace halab::app
