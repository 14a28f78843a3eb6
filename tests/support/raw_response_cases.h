#pragma once

// Unusual and malformed HTTP responses, each with the error that Go's HTTP client returns for it. The errors are those
// that Prometheus 2.42 showed as a target's last error. The tests of our HTTP client expect the same messages. The
// oracle tests send these responses to both the real programs and ours.

#include <string>
#include <vector>

namespace halab::test {

struct RawResponseCase {
    const char* name;
    std::string bytes;
    /// The expected scrape error, or empty if the scrape succeeds. In the text, "broken: " abbreviates "net/http:
    /// HTTP/1.x transport connection broken: ".
    std::string expectedError;
};

inline std::string repeatText(const std::string& text, int count)
{
    std::string out;
    for (int i = 0; i < count; ++i)
        out += text;
    return out;
}

inline const std::vector<RawResponseCase>& rawResponseCases()
{
    static const std::string nul(1, '\0'), ok = "HTTP/1.1 200 OK\r\n", body = "a 1\n",
                                           sizedBody = "Content-Length: 4\r\n\r\n" + body;
    // clang-format off
    static const std::vector<RawResponseCase> cases{
        {"as servers should", ok + sizedBody, ""},
        {"line feeds alone", "HTTP/1.1 200 ok\nContent-Type: text/plain\n\n" + body, ""},
        {"line feeds and carriage returns", "HTTP/1.1 200 ok\nContent-Length: 4\r\n\n" + body, ""},
        {"two carriage returns", "HTTP/1.1 200 OK\r\r\nContent-Length: 4\r\r\n\r\n" + body, ""},
        {"no reason", "HTTP/1.1 200\r\n" + sizedBody, ""},
        {"a blank, no reason", "HTTP/1.1 200 \r\n" + sizedBody, ""},
        {"two blanks before the status", "HTTP/1.1  200 OK\r\n" + sizedBody, ""},
        {"a tab before the status", "HTTP/1.1\t200 OK\r\n" + sizedBody, "broken: malformed HTTP status code \"OK\""},
        {"a blank before the version", " HTTP/1.1 200 OK\r\n" + sizedBody, "broken: malformed HTTP status code \"HTTP/1.1\""},
        {"an empty line before", "\r\n" + ok + sizedBody, "broken: malformed HTTP response \"\""},
        {"no status", "HTTP/1.1\r\n" + sizedBody, "broken: malformed HTTP response \"HTTP/1.1\""},
        {"no status, a blank", "HTTP/1.1 \r\n" + sizedBody, "broken: malformed HTTP status code \"\""},
        {"two digits", "HTTP/1.1 20 OK\r\n" + sizedBody, "broken: malformed HTTP status code \"20\""},
        {"four digits", "HTTP/1.1 2000 OK\r\n" + sizedBody, "broken: malformed HTTP status code \"2000\""},
        {"letters for a status", "HTTP/1.1 abc OK\r\n" + sizedBody, "broken: malformed HTTP status code \"abc\""},
        {"a sign in the status", "HTTP/1.1 +20 OK\r\n" + sizedBody, "server returned HTTP status +20 OK"},
        {"a negative status", "HTTP/1.1 -20 OK\r\n" + sizedBody, "broken: malformed HTTP status code \"-20\""},
        {"status 000", "HTTP/1.1 000 OK\r\n" + sizedBody, "server returned HTTP status 000 OK"},
        {"status 99", "HTTP/1.1 099 OK\r\n" + sizedBody, "server returned HTTP status 099 OK"},
        {"status 600", "HTTP/1.1 600 Odd\r\n" + sizedBody, "server returned HTTP status 600 Odd"},
        {"status 999", "HTTP/1.1 999\r\n" + sizedBody, "server returned HTTP status 999"},
        {"status 503 and a reason of its own", "HTTP/1.1 503 Gone Fishing\r\n" + sizedBody, "server returned HTTP status 503 Gone Fishing"},
        {"reason in UTF-8", "HTTP/1.1 200 Très bien\r\n" + sizedBody, ""},
        {"reason with a NUL", "HTTP/1.1 200 O" + nul + "K\r\n" + sizedBody, ""},
        {"HTTP/1.0", "HTTP/1.0 200 OK\r\n" + sizedBody, ""},
        {"HTTP/1.0, no length", "HTTP/1.0 200 OK\r\n\r\n" + body, ""},
        {"HTTP/1.0 chunked", "HTTP/1.0 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + body, ""},
        {"HTTP/1.2", "HTTP/1.2 200 OK\r\n" + sizedBody, ""},
        {"HTTP/2.0", "HTTP/2.0 200 OK\r\n" + sizedBody, ""},
        {"HTTP/0.9 in the line", "HTTP/0.9 200 OK\r\n" + sizedBody, ""},
        {"HTTP/1", "HTTP/1 200 OK\r\n" + sizedBody, "broken: malformed HTTP version \"HTTP/1\""},
        {"HTTP/11", "HTTP/1.10 200 OK\r\n" + sizedBody, "broken: malformed HTTP version \"HTTP/1.10\""},
        {"HTTP/x.y", "HTTP/x.y 200 OK\r\n" + sizedBody, "broken: malformed HTTP version \"HTTP/x.y\""},
        {"lower case", "http/1.1 200 OK\r\n" + sizedBody, "broken: malformed HTTP version \"http/1.1\""},
        {"ICY", "ICY 200 OK\r\n" + sizedBody, "broken: malformed HTTP version \"ICY\""},
        {"HTTP/0.9: the body alone", body, "broken: malformed HTTP status code \"1\""},
        {"the body alone, many words", "temperature{room=\"lab\"} 21.5 17\nb 1\n", "broken: malformed HTTP status code \"21.5\""},
        {"one word, no line's end", "hello", "broken: malformed HTTP response \"hello\""},
        {"one word", "hello\r\n\r\n", "broken: malformed HTTP response \"hello\""},
        {"SSH", "SSH-2.0-OpenSSH_9.2p1 Debian-2\r\n", "broken: malformed HTTP status code \"Debian-2\""},
        {"a long first line", repeatText("x", 300) + " y\r\n", "broken: malformed HTTP status code \"y\""},
        {"nothing", "", "EOF"},
        {"a line feed", "\n", "broken: malformed HTTP response \"\""},
        {"half a status line", "HTTP/1.1 2", "broken: malformed HTTP status code \"2\""},
        {"a status line, no more", "HTTP/1.1 200 ok", "broken: unexpected EOF"},
        {"a status line's end, no more", "HTTP/1.1 200 OK\r\n", "broken: unexpected EOF"},
        {"no empty line", ok + "Content-Length: 4\r\n", "broken: unexpected EOF"},
        {"half a field", ok + "Content-Le", "broken: malformed MIME header: missing colon: \"Content-Le\""},
        {"a field, no line's end", ok + "Content-Length: 4", "broken: unexpected EOF"},
        {"no field", ok + "\r\n" + body, ""},
        {"empty Content-Length", ok + "Content-Length:\r\n\r\n" + body, ""},
        {"blank Content-Length", ok + "Content-Length:   \r\n\r\n" + body, ""},
        {"two equal lengths", ok + "Content-Length: 4\r\n" + sizedBody, ""},
        {"two lengths", ok + "Content-Length: 5\r\n" + sizedBody, R"(broken: http: message cannot contain multiple Content-Length headers; got ["5" "4"])"},
        {"an empty length and one", ok + "Content-Length:\r\n" + sizedBody, R"(broken: http: message cannot contain multiple Content-Length headers; got ["" "4"])"},
        {"a list of lengths", ok + "Content-Length: 4, 4\r\n\r\n" + body, "broken: bad Content-Length \"4, 4\""},
        {"length with a sign", ok + "Content-Length: +4\r\n\r\n" + body, "broken: bad Content-Length \"+4\""},
        {"negative length", ok + "Content-Length: -4\r\n\r\n" + body, "broken: bad Content-Length \"-4\""},
        {"length in hex", ok + "Content-Length: 0x4\r\n\r\n" + body, "broken: bad Content-Length \"0x4\""},
        {"length with zeros", ok + "Content-Length: 0004\r\n\r\n" + body, ""},
        {"length with an underscore", ok + "Content-Length: 0_4\r\n\r\n" + body, "broken: bad Content-Length \"0_4\""},
        {"length in words", ok + "Content-Length: four\r\n\r\n" + body, "broken: bad Content-Length \"four\""},
        {"length beyond 63 bits", ok + "Content-Length: 9223372036854775808\r\n\r\n" + body, "broken: bad Content-Length \"9223372036854775808\""},
        {"no length for a body", ok + "Content-Length: 0\r\n\r\n" + body, ""},
        {"body cut short", ok + "Content-Length: 40\r\n\r\n" + body, "unexpected EOF"},
        {"error with its body cut short", "HTTP/1.1 500 No\r\nContent-Length: 40\r\n\r\n" + body, "server returned HTTP status 500 No"},
        {"bytes after the end", ok + sizedBody + "more", ""},
        {"two answers", ok + sizedBody + ok + sizedBody, ""},
        {"folded field", ok + "X: a\r\n b\r\n" + sizedBody, ""},
        {"folded length", ok + "Content-Length:\r\n 4\r\n\r\n" + body, ""},
        {"folded by a tab", ok + "X: a\r\n\tb: c\r\n" + sizedBody, ""},
        {"first field folded", ok + " X: a\r\n" + sizedBody, "broken: malformed MIME header initial line:  X: a"},
        {"a line of blanks", ok + "X: a\r\n  \r\n" + sizedBody, ""},
        {"blank before the colon", ok + "X : a\r\n" + sizedBody, ""},
        {"blank before the colon of the length", ok + "Content-Length : 4\r\n\r\n" + body, ""},
        {"blank within a name", ok + "X y: a\r\n" + sizedBody, ""},
        {"no blank after the colon", ok + "Content-Length:4\r\n\r\n" + body, ""},
        {"no colon", ok + "X\r\n" + sizedBody, "broken: malformed MIME header: missing colon: \"X\""},
        {"no name", ok + ": a\r\n" + sizedBody, ""},
        {"no name and no value", ok + ":\r\n" + sizedBody, ""},
        {"odd name", ok + "X(y): a\r\n" + sizedBody, ""},
        {"name in UTF-8", ok + "Zählung: 1\r\n" + sizedBody, ""},
        {"value in UTF-8", ok + "X: Zählung\r\n" + sizedBody, ""},
        {"control character in a value", ok + "X: a\x01" "b\r\n" + sizedBody, ""},
        {"NUL in a value", ok + "X: a" + nul + "b\r\n" + sizedBody, ""},
        {"carriage return in a value", ok + "X: a\rb\r\n" + sizedBody, ""},
        {"tab in a value", ok + "X: a\tb\r\n" + sizedBody, ""},
        {"DEL in a value", ok + "X: a\x7f" "b\r\n" + sizedBody, ""},
        {"lower case names", ok + "content-length: 4\r\n\r\n" + body, ""},
        {"a field of 70,000", ok + "X: " + repeatText("a", 70000) + "\r\n" + sizedBody, ""},
        {"fields of a megabyte and more", ok + repeatText("X: " + repeatText("a", 1000) + "\r\n", 1100) + sizedBody, ""},
        {"fields of eleven megabytes", ok + repeatText("X: " + repeatText("a", 10000) + "\r\n", 1100) + sizedBody, "broken: net/http: server response headers exceeded 10485760 bytes; aborted"},
        {"chunked", ok + "Transfer-Encoding: chunked\r\n\r\n2\r\na \r\n2\r\n1\n\r\n0\r\n\r\n", ""},
        {"chunked, line feeds", ok + "Transfer-Encoding: chunked\n\n4\n" + body + "\r\n0\n\r\n", ""},
        {"chunked, a line feed after the data", ok + "Transfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\n0\r\n\r\n", "malformed chunked encoding"},
        {"Chunked", ok + "Transfer-Encoding: Chunked\r\n\r\n4\r\n" + body + "\r\n0\r\n\r\n", ""},
        {"chunked with a blank", ok + "Transfer-Encoding: chunked \r\n\r\n4\r\n" + body + "\r\n0\r\n\r\n", ""},
        {"chunked and a length", ok + "Content-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\r\n0\r\n\r\n", ""},
        {"chunked twice", ok + "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\r\n0\r\n\r\n", R"(broken: too many transfer encodings: ["chunked" "chunked"])"},
        {"gzip, chunked", ok + "Transfer-Encoding: gzip, chunked\r\n\r\n4\r\n" + body + "\r\n0\r\n\r\n", "broken: unsupported transfer encoding: \"gzip, chunked\""},
        {"identity", ok + "Transfer-Encoding: identity\r\n" + sizedBody, "broken: unsupported transfer encoding: \"identity\""},
        {"empty Transfer-Encoding", ok + "Transfer-Encoding:\r\n" + sizedBody, "broken: unsupported transfer encoding: \"\""},
        {"chunk with extension", ok + "Transfer-Encoding: chunked\r\n\r\n4;a=b\r\n" + body + "\r\n0\r\n\r\n", ""},
        {"chunk with a blank after the size", ok + "Transfer-Encoding: chunked\r\n\r\n4  \r\n" + body + "\r\n0\r\n\r\n", ""},
        {"chunk with a blank before the size", ok + "Transfer-Encoding: chunked\r\n\r\n 4\r\n" + body + "\r\n0\r\n\r\n", "invalid byte in chunk length"},
        {"chunk without a size", ok + "Transfer-Encoding: chunked\r\n\r\n\r\n" + body + "\r\n0\r\n\r\n", "malformed MIME header: missing colon: \"a 1\""},
        {"chunk size zz", ok + "Transfer-Encoding: chunked\r\n\r\nzz\r\n" + body + "\r\n0\r\n\r\n", "invalid byte in chunk length"},
        {"chunk size 0x4", ok + "Transfer-Encoding: chunked\r\n\r\n0x4\r\n" + body + "\r\n0\r\n\r\n", "invalid byte in chunk length"},
        {"chunk size with zeros", ok + "Transfer-Encoding: chunked\r\n\r\n0000004\r\n" + body + "\r\n0\r\n\r\n", ""},
        {"chunk size of 17 digits", ok + "Transfer-Encoding: chunked\r\n\r\n00000000000000004\r\n" + body + "\r\n0\r\n\r\n", "http chunk length too large"},
        {"chunk size of 5,000 digits", ok + "Transfer-Encoding: chunked\r\n\r\n" + repeatText("0", 5000) + "\r\n" + body + "\r\n0\r\n\r\n", "header line too long"},
        {"chunk longer than it says", ok + "Transfer-Encoding: chunked\r\n\r\n2\r\n" + body + "\r\n0\r\n\r\n", "malformed chunked encoding"},
        {"no last chunk", ok + "Transfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\r\n", "unexpected EOF"},
        {"half a chunk", ok + "Transfer-Encoding: chunked\r\n\r\n8\r\n" + body, "unexpected EOF"},
        {"half a chunk's size", ok + "Transfer-Encoding: chunked\r\n\r\n4", "unexpected EOF"},
        {"half of the last chunk", ok + "Transfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\r\n0", "unexpected EOF"},
        {"last chunk without an empty line", ok + "Transfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\r\n0\r\n", "http: unexpected EOF reading trailer"},
        {"last chunk, a line feed", ok + "Transfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\r\n0\r\n\n", "http: unexpected EOF reading trailer"},
        {"trailers", ok + "Transfer-Encoding: chunked\r\nTrailer: X\r\n\r\n4\r\n" + body + "\r\n0\r\nX: y\r\n\r\n", ""},
        {"trailers that nobody announced", ok + "Transfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\r\n0\r\nX: y\r\n\r\n", ""},
        {"bad trailers", ok + "Transfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\r\n0\r\nX\r\n\r\n", "malformed MIME header: missing colon: \"X\""},
        {"half of the trailers", ok + "Transfer-Encoding: chunked\r\n\r\n4\r\n" + body + "\r\n0\r\nX: y\r\n", "http: suspiciously long trailer after chunked body"},
        {"a forbidden trailer", ok + "Transfer-Encoding: chunked\r\nTrailer: Content-Length\r\n\r\n4\r\n" + body + "\r\n0\r\n\r\n", "broken: bad trailer key \"Content-Length\""},
        {"a trailer without chunks", ok + "Trailer: X\r\n" + sizedBody, ""},
        {"100 before the answer", "HTTP/1.1 100 Continue\r\n\r\n" + ok + sizedBody, ""},
        {"100 with line feeds", "HTTP/1.1 100\n\n" + ok + sizedBody, ""},
        {"102 and 103 before it", "HTTP/1.1 102 Processing\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: <a>\r\n\r\n" + ok + sizedBody, ""},
        {"five of 1xx", repeatText("HTTP/1.1 103 Early Hints\r\n\r\n", 5) + ok + sizedBody, ""},
        {"six of 1xx", repeatText("HTTP/1.1 103 Early Hints\r\n\r\n", 6) + ok + sizedBody, "broken: net/http: too many 1xx informational responses"},
        {"101", "HTTP/1.1 101 Switching Protocols\r\n\r\n" + ok + sizedBody, "server returned HTTP status 101 Switching Protocols"},
        {"100 with a length", "HTTP/1.1 100 Continue\r\nContent-Length: 4\r\n\r\n" + ok + sizedBody, ""},
        {"100 alone", "HTTP/1.1 100 Continue\r\n\r\n", "broken: unexpected EOF"},
        {"204 with a body", "HTTP/1.1 204 No Content\r\n" + sizedBody, "server returned HTTP status 204 No Content"},
        {"204", "HTTP/1.1 204 No Content\r\n\r\n", "server returned HTTP status 204 No Content"},
        {"304 with a length", "HTTP/1.1 304 Not Modified\r\nContent-Length: 4\r\n\r\n", "server returned HTTP status 304 Not Modified"},
        {"205 with a body", "HTTP/1.1 205 Reset Content\r\n" + sizedBody, "server returned HTTP status 205 Reset Content"},
        {"206", "HTTP/1.1 206 Partial Content\r\n" + sizedBody, "server returned HTTP status 206 Partial Content"},
        {"404", "HTTP/1.1 404\n\nnothing", "server returned HTTP status 404"},
        {"gzip that is none", ok + "Content-Encoding: gzip\r\n" + sizedBody, "unexpected EOF"},
        {"gzip, cut short", ok + "Content-Encoding: gzip\r\nContent-Length: 11\r\n\r\n\x1f\x8b\x08" + repeatText(nul, 7) + "K", "unexpected EOF"},
        {"identity as encoding", ok + "Content-Encoding: identity\r\n" + sizedBody, ""},
        {"Connection: close", ok + "Connection: close\r\n" + sizedBody, ""},
        {"Connection: keep-alive, no length", ok + "Connection: keep-alive\r\n\r\n" + body, ""},
        {"a redirect to nowhere", "HTTP/1.1 302 Found\r\n" + sizedBody, "server returned HTTP status 302 Found"},
        {"a redirect to an empty place", "HTTP/1.1 302 Found\r\nLocation:\r\n" + sizedBody, "server returned HTTP status 302 Found"},
        {"300 with a place", "HTTP/1.1 300 Choices\r\nLocation: /x\r\n" + sizedBody, "server returned HTTP status 300 Choices"},
        {"a body of another kind", ok + "Content-Type: application/json\r\n" + sizedBody, ""},
    };
    // clang-format on
    return cases;
}

} // namespace halab::test
