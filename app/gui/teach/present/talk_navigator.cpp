#include "gui/teach/present/talk_navigator.h"

#include "gui/teach/present/card_frame.h"

#include <algorithm>
#include <utility>

namespace halab::app {

TalkNavigator::TalkNavigator(Talk talk)
    : m_talk(std::move(talk))
{
}

void TalkNavigator::start(const std::optional<TalkPlace>& place)
{
    const bool hasPlace = place && place->partsLeft > 0 && std::cmp_less_equal(place->partsLeft, m_talk.parts.size());
    m_nextPart = hasPlace ? m_talk.parts.size() - std::size_t(place->partsLeft) : 0;
    addCards();
    if (hasPlace && place->card == TalkPlace::demo && m_labPart)
        m_index = m_pages.size();
    else if (hasPlace && place->card > 0 && place->card < m_pages.size())
        m_index = place->card;
    if (m_labPart)
        Q_EMIT labRequested();
}

void TalkNavigator::continueAfter(const QList<SceneFrame>& finishedDemo)
{
    if (m_nextPart == m_talk.parts.size())
        return;
    for (const auto& frame : finishedDemo)
        m_pages.emplace_back(frame).scene.noteKeys.clear(); // they would select the notes of the next lab
    m_index = m_pages.size();
    addCards();
    if (m_labPart)
        Q_EMIT labRequested();
}

void TalkNavigator::addCards()
{
    m_labPart = nullptr;
    m_isLabOpen = false;
    while (!m_labPart && m_nextPart < m_talk.parts.size()) {
        const int partsLeft = int(m_talk.parts.size() - m_nextPart);
        const auto& part = m_talk.parts[m_nextPart++];
        for (const auto& card : part.cards) {
            auto page = makeCardFrame(card);
            page.invitesAudience = part.invitesAudience || m_pages.isEmpty();
            if (&card == &part.cards.back())
                page.assignment = part.assignment;
            m_cardPlaces[m_pages.size()] = {.partsLeft = partsLeft, .card = int(&card - part.cards.data())};
            m_pages << page;
        }
        if (!part.labFolder.empty())
            m_labPart = &part;
    }
}

std::optional<TalkPlace> TalkNavigator::place() const
{
    if (!page())
        return TalkPlace{.partsLeft = int(m_talk.parts.size() - m_nextPart) + 1};
    return m_cardPlaces.contains(m_index) ? std::optional(m_cardPlaces[m_index]) : std::nullopt;
}

void TalkNavigator::next()
{
    if (m_index + 1 < m_pages.size() || m_isLabOpen)
        ++m_index;
    else if (m_labPart) // the user has not yet agreed to open it
        Q_EMIT labRequested();
}

void TalkNavigator::back() { m_index = std::max<qsizetype>(0, m_index - 1); }

const lab::Scene* TalkNavigator::upcomingScene() const
{
    if (page())
        return m_index + 1 < m_pages.size() ? &m_pages[m_index + 1].scene : nullptr;
    for (auto part = m_nextPart; part < m_talk.parts.size(); ++part)
        if (!m_talk.parts[part].cards.empty())
            return &m_talk.parts[part].cards.front();
    return nullptr;
}

} // namespace halab::app
