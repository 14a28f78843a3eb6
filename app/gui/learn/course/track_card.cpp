#include "gui/learn/course/track_card.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/course/present_icon.h"

#include <QMenu>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace halab::app {

TrackCard::TrackCard(QWidget* parent)
    : ActionCard(parent)
{
    setObjectName(QStringLiteral("track"));
    auto* present = addButton("presentTrack", tr("Present"));
    connect(present, &QPushButton::clicked, this, [this] { Q_EMIT presentRequested(m_trackId, {}); });
    auto* menu = new QMenu(this);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillBeginMenu(*menu); });
    addMenuButton("presentTrackFrom", tr("Present from…"), menu);
    connect(addButton("trackSlides", tr("Save as slides…")), &QPushButton::clicked, this,
        [this] { Q_EMIT slidesRequested(m_trackId); });
    const auto applyTheme = [present] { present->setIcon(presentIcon(Theme::instance().colors().text)); };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void TrackCard::setTrack(const TrackInfo& track, const QList<LabInfo>& labs)
{
    m_trackId = track.id;
    m_labs.clear();
    std::chrono::minutes alone{}, inClass{};
    int done = 0;
    for (const auto& day : track.days) {
        for (const auto& item : day) {
            inClass += std::chrono::minutes{item.minutes};
            if (const auto lab = std::ranges::find(labs, item.labId, &LabInfo::id); lab != labs.end()) {
                m_labs << *lab;
                alone += std::chrono::minutes{lab->minutes};
                done += int(LabProgress::load(lab->id).finished);
            }
        }
    }
    setTexts(track.description.isEmpty() ? track.title : track.description,
        tr("%1 on your own, %2 in a class. You have done %3 of %4.")
            .arg(distanceText(alone), distanceText(inClass))
            .arg(done)
            .arg(m_labs.size()));
    setVisible(!m_labs.isEmpty());
}

void TrackCard::fillBeginMenu(QMenu& menu)
{
    menu.clear();
    for (const auto& lab : std::as_const(m_labs))
        if (!lab.isChallenge)
            menu.addAction(sanitizeLabel(lab.numberLabel() + QStringLiteral("  ") + lab.title), this,
                [this, id = lab.id] { Q_EMIT presentRequested(m_trackId, id); });
}

} // namespace halab::app
