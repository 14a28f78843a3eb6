#pragma once

// A phone that talks to a class as the voting page does, through the sockets of a real or simulated host.

#include "base/json.h"
#include "classroom/audience.h"
#include "support/host_class_transport.h"

#include <optional>
#include <string>

namespace halab::test {

class VotingPhone {
public:
    /// Phones with the same `number` are the same voter. Each has its own connection.
    VotingPhone(Host& host, const Endpoint& server, std::size_t number)
        : m_transport(makeHostTransport(host, server))
        , m_voter(std::string(16, 'a') + std::to_string(number))
    {
    }

    /// Sends `vote`. An empty one only asks for the ballot.
    void send(const classroom::Vote& vote = {})
    {
        json::Writer out;
        out.beginObject().field("voter", m_voter).field("question", vote.question).field("answer", vote.answer);
        sendBody(out.endObject().take());
    }
    void sendBody(const std::string& body)
    {
        m_response.reset();
        m_call = m_transport.post(classroom::votePath, body,
            [this](const auto& response) { m_response = response.value_or(classroom::ClassTransport::Response()); });
    }

    bool hasResponse() const { return m_response.has_value(); }
    /// Returns the HTTP status of the last request, or 0 if it has failed or is still under way.
    int status() const { return m_response ? m_response->status : 0; }
    std::string body() const { return m_response ? m_response->body : std::string(); }
    classroom::Ballot ballot() const { return classroom::parseBallot(json::parse(body()).value_or(json::Value())); }

private:
    classroom::ClassTransport m_transport;
    std::string m_voter;
    std::optional<classroom::ClassTransport::Response> m_response;
    Call m_call;
};

/// Returns an open question whose choices have the IDs "wrong" and "right".
inline classroom::AudienceScreen sampleVote()
{
    return {.title = "Lab",
        .caption = "How many?",
        .question =
            classroom::PollQuestion{
                .lab = "x", .id = "how", .prompt = "How many?", .choices = {{"wrong", "None"}, {"right", "One"}}},
        .isOpen = true};
}

} // namespace halab::test
