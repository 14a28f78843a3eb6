#pragma once

// What crosses the wire between a class's teacher and its students, as JSON over HTTP. Only what the teacher's window
// shows: where somebody is in an exercise, points, answers. Whoever reads it bounds it; texts stay texts.

#include "base/result.h"
#include "classroom/picture.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::classroom {

inline constexpr std::uint16_t usualPort = 7410;
/// GET tells a page that its server is a class; students post to the others.
inline constexpr char classPath[] = "/class/1";
inline constexpr char joinPath[] = "/class/1/join", reportPath[] = "/class/1/report", leavePath[] = "/class/1/leave";
inline constexpr char labPath[] = "/class/1/lab";

// Of what either end accepts.
inline constexpr std::size_t bodyBytesMax = 48 * 1024;
inline constexpr std::size_t nameBytesMax = 80, idBytesMax = 80, answerBytesMax = 160, textBytesMax = 1000;
inline constexpr std::size_t answersMax = 40, ordersMax = 20, courseBytesMax = 160;
inline constexpr std::size_t labBytesMax = 1024 * 1024; ///< it travels in pieces of bodyBytesMax
inline constexpr int stepsMax = 100, pointsMax = 1000;
inline constexpr std::chrono::seconds answerWithin{5}; ///< else it is asked again

/// A question's answer, by the question's id.
struct Answer {
    std::string value = {};
    bool isRight = false;
    int wrong = 0; ///< tries before

    bool operator==(const Answer&) const = default;
};

/// Where a student is.
struct Progress {
    std::string lab = {}; ///< its id; empty: none is open
    int step = -1; ///< from 0; -1: it is starting; behind the last: done
    int steps = 0;
    int points = 0;
    int passed = 0; ///< checks, in all steps
    int hints = 0; ///< that were taken
    bool isWaiting = false; ///< a check is being waited for, and nobody can do anything
    std::map<std::string, Answer> answers = {};

    bool isDone() const { return steps > 0 && step >= steps; }
    /// Of two in the same exercise: done before begun, then more steps, then more points.
    bool isBehind(const Progress& other) const;
    bool operator==(const Progress&) const = default;
};

/// What the class works on, and from which step on.
struct Task {
    std::string lab = {}, timing = {};
    int step = 0;
    std::string course = {}; ///< what the teacher calls it; for the student's certificate
    std::string digest = {}; ///< SHA-256 of the lab that the class sends to who asks; empty: it sends none
    std::size_t bytes = 0; ///< of that
    bool isOwn = false; ///< the teacher's: a lab of the same name at the student's is another one

    bool operator==(const Task&) const = default;
};

/// What the teacher has sent to a seat.
struct Order {
    enum class Kind {
        Hint, ///< a text for this student
        Explanation, ///< the reason of the right answer, for all
        Task, ///< open this exercise, or a state of it
    };

    std::uint64_t number = 0; ///< grows; each is carried out once
    Kind kind = Kind::Hint;
    std::string text = {};
    Task task = {};

    bool operator==(const Order&) const = default;
};

struct Joining {
    std::string name;
    std::string ticket = {}; ///< of a seat that was had before; may be empty
    std::string attempt = {}; ///< by chance, the same as long as a window is in the class: one seat each
};

struct Welcome {
    std::string ticket; ///< proves the seat from now on
    int seat = 0;
    Task task = {};
};

/// Why a student has not opened the exercise of the class.
enum class Hindrance { None, Missing, Fetching, Broken, Asked };

struct Report {
    std::string ticket;
    std::uint64_t seen = 0; ///< the last order that was carried out
    Progress progress = {};
    std::optional<Picture> picture = {}; ///< only while the teacher looks at it
    std::string attempt = {}; ///< with which it has joined; empty from older programs, which also take no labs
    Hindrance hindrance = Hindrance::None;
};

/// Asks for the bytes of a task's lab, from a place on. The answer is these bytes.
struct PieceWanted {
    std::string ticket, digest;
    std::size_t from = 0;
};

struct Reply {
    std::vector<Order> orders;
    bool isFrozen = false;
    bool isWatched = false; ///< the teacher looks at this lab: the next reports bring its picture
};

void write(json::Writer& out, const Progress& progress);
void write(json::Writer& out, const Task& task);
Progress progressFrom(const json::Value& value);
Task taskFrom(const json::Value& value);

std::string toJson(const Joining& joining);
std::string toJson(const Welcome& welcome);
std::string toJson(const Report& report);
std::string toJson(const Reply& reply);
std::string toJson(const PieceWanted& piece);

// Errors say in a sentence what is wrong. What is too long is cut, what is too much is left out, numbers are bounded.
Result<Joining> joiningFrom(std::string_view json);
Result<Welcome> welcomeFrom(std::string_view json);
Result<Report> reportFrom(std::string_view json);
Result<Reply> replyFrom(std::string_view json);
Result<PieceWanted> pieceWantedFrom(std::string_view json);

/// At most `bytesMax` bytes, whole letters, one line.
std::string bounded(std::string_view text, std::size_t bytesMax);
/// The same with its lines.
std::string boundedText(std::string_view text, std::size_t bytesMax);

} // namespace halab::classroom
