#include "host/reason_texts.h"

#include "base/i18n.h"
#include "host/vocabulary.h"

namespace halab {

namespace {

std::string translateReason(std::string_view reason, std::string_view ReasonTexts::*field)
{
    const auto found = reasonTexts().find(reason);
    const bool isKnown = found != reasonTexts().end() && !(found->second.*field).empty();
    return isKnown ? I18n::tr((found->second.*field).data()) : std::string(reason);
}

} // namespace

const std::map<std::string_view, ReasonTexts>& reasonTexts()
{
    static const std::map<std::string_view, ReasonTexts> texts{
        {reason::firstNotification,
            {I18n::trNoop("first notification"), I18n::trNoop("the first notification of this group")}},
        {reason::newAlerts,
            {I18n::trNoop("new alerts in the group"),
                I18n::trNoop("an alert fires that the receiver does not know about")}},
        {reason::newResolved,
            {I18n::trNoop("new resolved alerts in the group"), I18n::trNoop("an alert of the group is resolved")}},
        {reason::allResolved,
            {I18n::trNoop("all alerts resolved"), I18n::trNoop("all alerts of the group are resolved")}},
        {reason::repeatInterval,
            {I18n::trNoop("repeat interval elapsed"), I18n::trNoop("a reminder, because repeat_interval has passed")}},
        {reason::notSettled,
            {I18n::trNoop("gossip not settled"), I18n::trNoop("the cluster has not settled yet"),
                I18n::trNoop("a cluster that had not settled yet")}},
        {reason::inhibited,
            {I18n::trNoop("inhibited"), I18n::trNoop("inhibited by another alert"),
                I18n::trNoop("an inhibition rule")}},
        {reason::timeMuted,
            {I18n::trNoop("muted by a time interval"), I18n::trNoop("the route is muted at this time"),
                I18n::trNoop("a time interval of its route")}},
        {reason::outsideActiveTime,
            {I18n::trNoop("outside the active time"), I18n::trNoop("outside the active time of its route"),
                I18n::trNoop("a time interval of its route")}},
        {reason::silenced, {I18n::trNoop("silenced"), I18n::trNoop("silenced"), I18n::trNoop("a silence")}},
        {reason::waiting,
            {I18n::trNoop("still waiting for its turn"), I18n::trNoop("it was still waiting for its turn")}},
        {reason::deduplicated,
            {I18n::trNoop("already notified"), I18n::trNoop("deduplicated, a peer has sent it"),
                I18n::trNoop("a peer's entry in the notification log")}},
        {reason::alreadyNotified,
            {I18n::trNoop("already notified"), I18n::trNoop("it has already notified the receiver"),
                I18n::trNoop("its own entry in the notification log")}},
        {reason::nothingToSend,
            {I18n::trNoop("nothing to send"), I18n::trNoop("nothing to send"),
                I18n::trNoop("alerts that were already resolved")}},
        {reason::sendFailed, {I18n::trNoop("sending failed"), I18n::trNoop("the receiver did not accept it")}},
        {reason::queueFull, {I18n::trNoop("queue full"), I18n::trNoop("the gossip queue is full")}},
        {reason::noIntegrations,
            {I18n::trNoop("the receiver has no integrations"), I18n::trNoop("the receiver has no integrations"),
                I18n::trNoop("a receiver without integrations")}},
        {reason::unrecoverable,
            {I18n::trNoop("refused, the next flush tries again"),
                I18n::trNoop("the receiver refused it, so the next flush tries again")}},
        {reason::timedOut, {I18n::trNoop("no attempt succeeded in time"), I18n::trNoop("the flush's time ran out")}},
        {reason::canceled, {I18n::trNoop("canceled by a reload or a shutdown"), I18n::trNoop("interrupted")}},
    };
    return texts;
}

std::string reasonLabel(std::string_view reason) { return translateReason(reason, &ReasonTexts::label); }

std::string reasonSentence(std::string_view reason) { return translateReason(reason, &ReasonTexts::sentence); }

std::string reasonAsCause(std::string_view reason) { return translateReason(reason, &ReasonTexts::cause); }

} // namespace halab
