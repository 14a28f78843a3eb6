#pragma once

// HTTP/1.1 messages from bytes that come in pieces, and what Go's net/http makes of them: which it takes, and in which
// words it refuses the others.

#include "host/http/body.h"
#include "host/http/head.h"

#include <cstddef>
#include <optional>
#include <string>

namespace halab::http {

struct ParseLimits {
    /// First line and fields: what Go's server reads. A long query may stand in the first line.
    std::size_t headerBytesMax = 1024 * 1024 + 4096;
    std::size_t bodyBytesMax = 32UL * 1024 * 1024;
};

/// Parses one request.
class RequestParser {
public:
    explicit RequestParser(ParseLimits limits);

    /// Takes what belongs to this request from the front of `buffer`.
    ParseProgress feed(std::string& buffer);

    /// The connection ended within a request: that is a failure.
    void finish() { failWith("400 Bad Request"); }

    bool hasBegun() const { return m_begun; } ///< bytes have been taken, or lie in the buffer of an unfinished header
    bool headerIsDone() const { return m_body.has_value(); }
    bool expectsContinue() const; ///< only after the header
    bool keepsAlive() const { return m_keepsAlive; }
    bool isHttp10() const { return m_isHttp10; }
    Request take();

    /// After Failed: the status to answer with, "400 Bad Request: missing required Host header", and the body.
    const std::string& failureStatus() const { return m_failureStatus; }
    const std::string& failureBody() const { return m_failureBody; }

private:
    ParseProgress failWith(std::string status, std::string body = {});
    bool readLine(const std::string& line);
    bool checkFields();
    bool beginBody();

    ParseLimits m_limits;
    HeadReader m_head;
    std::optional<BodyReader> m_body;
    std::string m_method, m_target;
    bool m_begun = false, m_isHttp10 = false, m_keepsAlive = false;
    std::string m_failureStatus, m_failureBody;
};

/// Parses the final response to one request; skips 1xx.
class ResponseParser {
public:
    ResponseParser(ParseLimits limits, bool toHead);

    ParseProgress feed(std::string& buffer);
    /// The connection ended with this left of it: completes a body that lasts until then.
    ParseProgress finish(const std::string& buffer);
    bool hasBegun() const { return m_begun; }
    /// There is an answer; a failure after this is one of its body, which take() then has as far as it came.
    bool headIsDone() const { return m_body.has_value(); }
    int status() const { return m_status; }
    const Headers& fields() const { return m_head.fields(); }
    bool keepsAlive() const { return m_keepsAlive; }
    Response take();
    /// After the head: what has come of the body since the last time; take() then has the rest.
    std::string takePart() { return m_body->takeBody(); }
    /// After Failed: in Go's words.
    const std::string& failureText() const { return m_failureText; }
    /// After Failed: the body was longer than allowed.
    bool isTooLong() const { return m_isTooLong; }

private:
    ParseProgress feedHead(std::string& buffer);
    bool readLine(const std::string& line);
    bool beginBody();
    ParseProgress failWith(const std::string& text);
    ParseProgress judgeBody(ParseProgress parsed);

    ParseLimits m_limits;
    bool m_toHead;
    HeadReader m_head;
    std::optional<BodyReader> m_body;
    int m_interim = 0; ///< answers of 1xx so far
    int m_status = 0;
    std::string m_statusLine;
    bool m_begun = false, m_isOld = false, m_keepsAlive = false, m_isTooLong = false;
    std::string m_failureText;
};

} // namespace halab::http
