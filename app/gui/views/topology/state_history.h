#pragma once

// The state that the picture shows, for any moment of a run. It knows nothing but the events that it was given, so it
// is the same live, in the past and in a recording. It keeps them for itself: the table of events forgets old scrapes.

#include "exercise/snapshot.h"
#include "gui/views/topology/gossip_history.h"
#include "gui/views/topology/phone_history.h"
#include "gui/views/topology/picture_state.h"
#include "gui/views/topology/scrape_history.h"

#include <map>
#include <string>
#include <vector>

namespace halab::app {

class StateHistory {
public:
    /// In the order of the trace.
    void add(const std::vector<Event>& events);
    void clear() { *this = {}; }

    /// What the step of that moment wants to be shown. Before the first step and after the last, it is that one.
    lab::PictureParts partsAt(const lab::GuideView& guide, Time moment) const;
    /// At the moment of `snapshot`, for its nodes.
    PictureState at(const lab::Snapshot& snapshot, const lab::PictureParts& parts) const;

private:
    void addSamples(const lab::Snapshot& snapshot, PictureState& out) const;

    ScrapeHistory m_scrapes;
    GossipHistory m_gossip;
    PhoneHistory m_phones;
    std::map<std::string, Time> m_stepStarts; ///< by the steps' ids
};

} // namespace halab::app
